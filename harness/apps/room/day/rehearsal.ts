// Keeps a rehearsal from becoming the real day, which would begin in the middle of the agenda with its time already up.
import { HERE } from '../../../workspace/system/localhost.ts';
import type { Day } from './day.ts';

/**
 * Notes who can get into a room that opens at `address`. If others can for the first time, and the day has begun with
 * only the instructor's laptop, the day begins again. Its collected folders stay.
 *
 * @param lastHost Where people last came in. It decides for a day that an older release has stored.
 * @returns whether a rehearsal has ended
 */
export function openDayAt(day: Day, address: string, lastHost?: string): boolean {
  const { isRehearsal = lastHost?.startsWith(`${HERE}:`) ?? false } = day.decided;
  const isAlone = address === HERE;
  const endsRehearsal = isRehearsal && day.hasBegun && !isAlone;
  if (endsRehearsal) day.beginAgain();
  day.decide({ isRehearsal: isAlone && (isRehearsal || !day.hasBegun) });
  return endsRehearsal;
}
