/** `1 fault`, `2 faults`, `2,000 processes`. */
export function plural(n: number, noun: string): string {
  if (n === 1) return `1 ${noun}`;
  return `${String(n).replaceAll(/\B(?=(\d{3})+$)/g, ',')} ${noun}${noun.endsWith('s') ? 'es' : 's'}`;
}
