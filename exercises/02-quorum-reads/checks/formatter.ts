// How diagrams show this exercise: the words on each message (`says`), and the state of each process (`stands`).
import { show, type Formatter } from '#harness';
import { replicaOf, VERSIONS } from '../../shared/formatters.ts';
import { nameOf } from '../../shared/versions.ts';
import type { Message } from '../quorum-reads.ts';

/** `#3` marks the messages of a client's third operation. */
export const quorumReads: Formatter<Message> = {
  says: {
    fetch: ({ request, key }) => `#${request} fetch ${key}`,
    fetched: ({ request, key, value, version }) =>
      version.counter === 0 && value === null
        ? `#${request} no ${key} yet`
        : `#${request} ${key} is ${show(value)}, ${nameOf(version)}`,
    store: ({ request, key, value, version }) =>
      `#${request} store ${key} = ${show(value)}, ${nameOf(version)}`,
    stored: ({ request, key }) => `#${request} stored ${key}`,
  },
  formerlySaid: {
    fetched: ({ request, key, value, version }) =>
      `#${request} ${key} is ${show(value)}, ${nameOf(version)}`,
  },
  stands: replicaOf,
  legend: VERSIONS,
};
