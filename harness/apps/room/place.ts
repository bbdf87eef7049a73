// What `npm run room` keeps on disk so that a room survives Ctrl-C, a crash and a night: its secret paths, its ports, and
// the state of the instructor's day. A room that starts again has the same address, so laptops reconnect by themselves.
import { randomInt } from 'node:crypto';
import * as v from 'valibot';
import { newKey } from './report.ts';
import type { Decided } from './day/day.ts';
import type { StoredDay } from './day/resume.ts';
import { HERE } from '../../workspace/system/localhost.ts';
import { remember, rememberedJson } from '../../workspace/system/state-dir.ts';

/** The secret paths of a room's two servers. */
export interface RoomSecrets {
  /** Stands at the end of the room's address, so that only people who see the projector get in. */
  readonly word: string;
  /** The secret path of the instructor's page. */
  readonly secret: string;
}

export interface RoomAddress extends RoomSecrets {
  /** The ports of the room's server and of the instructor's. 0 means any free port. */
  readonly ports: readonly [room: number, desk: number];
  /** The laptop's address and the port at which the class last came in. Browsers store people's work under those. */
  readonly host?: string | undefined;
}

/** Older releases stored fewer of its fields. */
const StoredAddress = v.object({
  word: v.exactOptional(v.string()),
  secret: v.exactOptional(v.string()),
  ports: v.exactOptional(v.tuple([v.number(), v.number()])),
  host: v.optional(v.string()),
});

/** The address for a room that's starting, which is that of the last one. */
export function nextPlace(): RoomAddress {
  return { ...newSecrets(), ports: [0, 0], ...rememberedJson(FILE, StoredAddress) };
}

export function newSecrets(): RoomSecrets {
  return { word: newWord(), secret: newKey() };
}

export function rememberPlace(place: RoomAddress): void {
  remember(FILE, JSON.stringify(place));
}

/**
 * Compares a room's host with the last one. `left` is the one at which browsers have work that they can't reach now,
 * and `host` is the one to remember. A room that only lets its own laptop in, as for a rehearsal, doesn't replace one
 * that a class has used.
 */
export function compareHosts(last: RoomAddress, now: string): { host: string; left?: string } {
  const [address = ''] = now.split(':');
  // Release a7b5c107 only stored the port.
  const before = last.host ?? (last.ports[0] === 0 ? now : `${address}:${last.ports[0]}`);
  const [wasHere, isHere] = [before, now].map((host) => host.startsWith(`${HERE}:`));
  if (before === now || (wasHere && !isHere)) return { host: now };
  return { host: isHere && !wasHere ? before : now, left: before };
}

/** The last room's day. It may be old or damaged, so it has to go through `resumeDay`. */
export function storedDay(): StoredDay | undefined {
  const decided = v.custom<StoredDay['decided']>((value) => value instanceof Object);
  return rememberedJson(DAY, v.object({ date: v.string(), decided }));
}

export function rememberDecided(decided: Decided): void {
  remember(DAY, JSON.stringify({ date: new Date().toDateString(), decided }));
}

/** A random secret word that's easy to read from the last row, and to type. There are 387 million such words. */
function newWord(): string {
  return Array.from({ length: 6 }, () => LETTERS[randomInt(LETTERS.length)]).join('');
}

const FILE = 'own-room.json';
const DAY = 'own-day.json';
const LETTERS = 'abcdefghjkmnpqrstuvwxyz2345';
