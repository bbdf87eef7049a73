// A hint for the search, which decides no verdict: it looks for the letter of an answered append on the disks.
import type { Simulation } from '#harness';
import { clientsOf } from './invariants.ts';

/** Whether a server has flushed the last letter of the longest answer, in any text. */
export function keepsLastAnswer(world: Simulation, server: string): boolean {
  const { lastLetter } = clientsOf(world);
  if (lastLetter === '') return true;
  for (const value of world.machine(server).contents.flushed())
    if (contains(value, lastLetter)) return true;
  return false;
}

function contains(value: unknown, letter: string): boolean {
  if (typeof value !== 'object') return typeof value === 'string' && value.includes(letter);
  if (Array.isArray(value)) {
    // The newest entry of a log is at its end.
    for (let i = value.length - 1; i >= 0; i--) if (contains(value[i], letter)) return true;
    return false;
  }
  for (const key in value) if (contains(value[key as keyof object], letter)) return true;
  return false;
}
