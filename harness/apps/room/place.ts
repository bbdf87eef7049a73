import { randomInt } from 'node:crypto';
import { newKey } from './report.ts';
import type { Decided } from './day.ts';
import { forget, remember, rememberedJson } from '../../workspace/system/state-dir.ts';

/** The secret paths and the ports of a room's two servers. */
export interface RoomAddress {
  /** Stands at the end of the room's address, so that only people who see the projector get in. */
  readonly word: string;
  /** The same for the instructor's page. */
  readonly secret: string;
  /** The ports of the two. 0 is any. */
  readonly ports: readonly [room: number, desk: number];
}

/**
 * The place for the next room. If the last one crashed, as when a battery is empty, it's the same, and everybody comes
 * back by themselves.
 */
export function nextPlace(): RoomAddress {
  return { word: newWord(), secret: newKey(), ports: [0, 0], ...rememberedJson<RoomAddress>(FILE) };
}

export function rememberPlace(place: RoomAddress): void {
  remember(FILE, JSON.stringify(place));
}

/** What the instructor has decided today, unless Ctrl-C has ended that room. */
export function decidedToday(): Decided | undefined {
  const last = rememberedJson<{ date: string; decided: Decided }>(DAY);
  return last?.date === new Date().toDateString() ? last.decided : undefined;
}

export function rememberDecided(decided: Decided): void {
  remember(DAY, JSON.stringify({ date: new Date().toDateString(), decided }));
}

/** The next room has other words, but the same ports: browsers keep drafts for an address with its port. */
export function forgetWords(): void {
  remember(FILE, JSON.stringify({ ports: rememberedJson<RoomAddress>(FILE)?.ports }));
  forget(DAY);
}

/** Easy to read from the last row, and to type. There are 387 million. */
function newWord(): string {
  return Array.from({ length: 6 }, () => LETTERS[randomInt(LETTERS.length)]).join('');
}

const FILE = 'own-room.json';
const DAY = 'own-day.json';
const LETTERS = 'abcdefghjkmnpqrstuvwxyz2345';
