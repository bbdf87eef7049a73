import type { ProcessId } from '#harness';
import { checkCauses } from './causes.ts';
import { Silent } from './client.ts';
import { clients } from './figures.ts';
import { type AnyMessage, messages } from './messages.ts';
import { ANSWER_MS, type Cast, Network } from './network.ts';

// What the runs that aren't drawn are made of.

export const THREE = ['s1', 's2', 's3'];
export const FOUR = [...THREE, 's4'];
export const FIVE = [...FOUR, 's5'];
export const FOLLOWERS = THREE.slice(1);
/** The links from s1 to them, and what a picture says while those are cut. */
export const OUT = FOLLOWERS.map((id) => ['s1', id] as const);
export const LOST = "s1's messages get lost";
/** The brief's deadline after a loss. */
export const TWO_TRIES = { withinMs: 2 * ANSWER_MS, asksAgain: true } as const;
/** Past 10, so that round 11 of term 1 meets round 1 of term 11. */
export const TERMS = 12;
/** Past 256. All of them get answers, and each answer may make an attempt look at all reads. */
export const CROWD = Array.from({ length: 260 }, (_, i) => `kiosk${i + 1}`);

export function withOneWrite(
  ids: readonly ProcessId[],
  names: readonly ProcessId[] = clients,
  cast?: Cast,
): Network {
  const network = new Network(ids, names, 1, cast);
  network.elect('s1', ids.slice(1));
  write(network, 's1', 'x', ids.slice(1));
  return network;
}

/** The same with a client `kiosk`, whose reads stay where a script has left them. */
export function withASilentKiosk(ids: readonly ProcessId[]): Network {
  return withOneWrite(ids, [...clients, 'kiosk'], { kiosk: Silent });
}

/** Of five, all followers have answered nine reads, and only some the last three. */
export function afterTwelveReads(lastThree: readonly ProcessId[]): Network {
  const network = withOneWrite(FIVE);
  for (let n = 1; n <= 12; n++) serve(network, 'bob', n <= 9 ? FIVE.slice(1) : lastThree);
  return network;
}

/** Only s2 has answered. `since` is the place in the trace where the reads began. */
export function afterManyReads(count: number, gapMs = 0) {
  const network = withOneWrite(THREE);
  const since = network.world.trace.length;
  for (let n = 0; n < count; n++) {
    serve(network, 'bob', ['s2']);
    network.world.runFor(gapMs);
    network.lose('s1', 's3');
  }
  return { network, since };
}

export function write(
  network: Network,
  at: ProcessId,
  value: string,
  to: readonly ProcessId[],
): void {
  network.write('alice', value, at);
  network.replicate(at, to);
}

export function serve(
  network: Network,
  client: ProcessId,
  followers: readonly ProcessId[],
  at = 's1',
) {
  network.read(client, at);
  network.serve(client, at, followers);
}

export function judge({ world, ids }: Network): void {
  checkCauses(world.trace, ids, { mayBeOld });
}

/** Whom a leader has asked is for `late-answers` to say. */
export function judgeValues({ world, ids }: Network): void {
  checkCauses(world.trace, ids, { onlyValues: true, mayBeOld });
}

/** The brief comes to the index last. Until an attempt waits for one, `new-enough` says so, and earlier guarantees don't. */
function mayBeOld(): boolean {
  return ['s1', 's2'].some((leader) => {
    const network = withOneWrite(THREE);
    network.lagging.add('s1');
    write(network, 's1', 'y', ['s2', 's3']);
    network.apply('s2');
    if (leader === 's2') network.elect('s2', ['s3']);
    network.read('bob', leader);
    network.ask(leader, ['s3']);
    network.hear(leader, ['s3']);
    return network.world.trace.all('send').some(({ message }) => {
      const sent = message as AnyMessage;
      return sent.type === 'Value' && sent.value !== 'y';
    });
  });
}

export function readsThroughTheLog(): boolean {
  const { network, since } = afterManyReads(1);
  return network.world.trace.all('append').some(({ index }) => index >= since);
}

/** An attempt with messages or fields of its own can only talk to copies of itself. */
export function keepsToTheTable(uses: AnyMessage['type'] = 'Read'): boolean {
  const network = withOneWrite(THREE);
  serve(network, 'bob', ['s2']);
  const known = new Set(messages.map(shapeOf));
  const sent = network.world.trace.all('send').map(({ message }) => message as AnyMessage);
  return sent.some(({ type }) => type === uses) && sent.every((it) => known.has(shapeOf(it)));
}

function shapeOf(message: AnyMessage): string {
  return `${message.type} ${Object.keys(message).toSorted().join()}`;
}
