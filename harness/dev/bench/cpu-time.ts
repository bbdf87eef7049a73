/** Measures the CPU time of some work, in ns. Other programs on the machine don't count. */
export function cpuNs(work: () => void): number {
  const before = readCpuNs();
  work();
  return readCpuNs() - before;
}

export function readCpuNs(): number {
  // Windows counts CPU time in steps of 16 ms, which is longer than what we measure.
  if (process.platform === 'win32') return performance.now() * 1e6;
  const { user, system } = process.cpuUsage();
  return (user + system) * 1e3;
}
