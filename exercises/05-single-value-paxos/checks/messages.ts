import type { Message } from '../single-value-paxos.ts';

/** The four messages that the stub declares. An answer may add others, which needn't have a ballot. */
export type GivenMessage = Extract<
  Message,
  { type: 'prepare' | 'promise' | 'accept' | 'accepted' }
>;
