// How diagrams show this exercise: the words on each message (`says`), and the state of each process (`stands`).
import { show, type Formatter } from '#harness';
import { beginsWrite, playedByTest } from '../../shared/process-views.ts';
import { replicaOf } from '../../shared/replica-views.ts';
import { nameOf } from '../../shared/versions.ts';
import type { Message, Versioned } from '../cap-lab.ts';

const held = ({ version, value }: Versioned) =>
  version.counter === 0 ? 'nothing' : `${show(value)}, version ${nameOf(version)}`;

/** The clients with which the tests give the nodes their values. */
const WRITERS = ['carol', 'olga'];

export const register: Formatter<Message> = {
  says: {
    fetch: () => 'what do you have?',
    fetched: (message) => `I have ${held(message)}`,
    store: (message) => `store ${held(message)}`,
    stored: () => 'stored',
  },
  importance: (event) => (beginsWrite(event) ? 'milestone' : undefined),
  stands(seen) {
    if (WRITERS.includes(seen.process ?? '')) return playedByTest(seen, 'a client');
    // A node stores each value that it tells the others, so its own card shows that value, too.
    return replicaOf(seen.sent?.type === 'store' ? { ...seen, got: seen.sent } : seen);
  },
  legend: "Each node shows its value and that value's version.",
};
