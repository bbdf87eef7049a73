import type { Live } from '#harness';
import { RaftServer } from '../raft-leader-election.ts';
import { messages } from './cluster.ts';
import { laws } from './laws.ts';

/** `npm run live 06`: three servers that anybody may kill. */
export const live: Live<RaftServer> = {
  processes: { s1: RaftServer, s2: RaftServer, s3: RaftServer },
  messages,
  hasLeader: true,
  judge: (trace) => void laws.check(trace),
};
