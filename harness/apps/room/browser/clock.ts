/** Formats seconds as a countdown, such as `12:05`. It stops at `0:00`. */
export function clock(seconds: number): string {
  const whole = Math.max(0, Math.round(seconds));
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, '0')}`;
}

/** How long something has lasted, as people say it. */
export function lasted(seconds: number): string {
  if (seconds < 45) return 'a moment';
  return seconds < 90 ? 'a minute' : `${Math.round(seconds / 60)} minutes`;
}
