/**
 * A timeout that counts the ticks of a timer instead of reading a clock. Timers don't catch up, so a laptop's sleep
 * or Ctrl-Z costs one tick, however long it lasts.
 */
export function timeLimit(ms: number, act: () => void) {
  let leftMs = ms;
  const tick = () => {
    leftMs -= TICK_MS;
    if (leftMs > 0) return;
    clearInterval(timer);
    act();
  };
  const timer = setInterval(tick, Math.min(ms, TICK_MS));
  return { refresh: () => void (leftMs = ms), close: () => clearInterval(timer) };
}

const TICK_MS = 1_000;
