// Lets long times pass cheaply. In a leap, all clocks jump ahead, and each timer that's due by then runs out once.
import { leap, LEAP_MS, type Simulation } from '#harness';

/** By this time, a fault plan's timed crashes are over, and its late messages have arrived. */
export const CALM_MS = 700;
/** Enough for code that asks once a second, and loses each message that a plan can hit. */
const MAX_SECONDS = 20;

/** Runs until `isDone`, or gives up. Retries may back off far, so after a second of silence, the clocks leap past all timers. */
export function waitPatiently(world: Simulation, isDone: () => boolean): void {
  const { trace } = world;
  for (let seconds = 0; seconds < MAX_SECONDS && !isDone(); seconds++) {
    const isSilent = (trace.all('send').at(-1)?.at ?? 0) <= world.nowMs - 1000;
    const timers = timersIn(world);
    if (isSilent && timers.length > 0) leap(world, Math.max(LEAP_MS.minutes, ...timers));
    world.runFor(1000);
  }
}

/** The length of each running timer, in ms. */
function timersIn(world: Simulation): readonly number[] {
  const running = world.ids.flatMap((id) => world.machine(id).timers.running());
  return running.map(({ setBy }) => world.trace.numberAt(setBy));
}

/** `count` leaps of `ms` each. Each is one more retry, for code that counts them. If no timer is that short, one leap does. */
export function leapRepeatedly(world: Simulation, count: number, ms: number): void {
  for (let left = count; left > 0; left--) {
    if (timersIn(world).every((timerMs) => timerMs > ms)) return leap(world, left * ms);
    leap(world, ms);
    world.runFor(10);
  }
}
