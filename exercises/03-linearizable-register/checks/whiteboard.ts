import { show, type Whiteboard } from '#harness';
import { replicaOf, VERSIONS } from '../../shared/whiteboards.ts';
import { nameOf } from '../../shared/versions.ts';
import type { Message } from '../linearizable-register.ts';

/** The number is the client's request. */
export const oneRegister: Whiteboard<Message> = {
  says: {
    fetch: ({ request }) => `#${request} fetch`,
    fetched: ({ request, value, version }) => `#${request} it's ${show(value)}, ${nameOf(version)}`,
    store: ({ request, value, version }) => `#${request} store ${show(value)}, ${nameOf(version)}`,
    stored: ({ request }) => `#${request} stored`,
  },
  stands: replicaOf,
  legend: VERSIONS,
};
