import type { Scene } from './scene.ts';
import { commitWaitLie } from './commit-wait-lie.ts';
import { lamportConcurrent } from './lamport-concurrent.ts';
import { leaseTwoHolders } from './lease-two-holders.ts';
import { majorityWins } from './majority-wins.ts';
import { paxosDuel } from './paxos-duel.ts';
import { paxosLatecomer } from './paxos-latecomer.ts';
import { paxosValueTrap } from './paxos-value-trap.ts';
import { quorumOverlap } from './quorum-overlap.ts';
import { raftChainCalm } from './raft-chain-calm.ts';
import { raftChainStall } from './raft-chain-stall.ts';
import { raftOldLeader } from './raft-old-leader.ts';
import { raftSplitVote } from './raft-split-vote.ts';
import { registerInversion } from './register-inversion.ts';
import { registerWriteback } from './register-writeback.ts';
import { sameReply } from './same-reply.ts';
import { tornWrite } from './torn-write.ts';

/** Every scene by the name that a deck gives: `<space-time-story scene="raft-split-vote">`. */
export const scenes: ReadonlyMap<string, Scene> = new Map<string, Scene>([
  ['majority-wins', majorityWins],
  ['lamport-concurrent', lamportConcurrent],
  ['quorum-overlap', quorumOverlap],
  ['register-inversion', registerInversion],
  ['register-writeback', registerWriteback],
  ['paxos-latecomer', paxosLatecomer],
  ['paxos-value-trap', paxosValueTrap],
  ['paxos-duel', paxosDuel],
  ['raft-split-vote', raftSplitVote],
  ['raft-chain-stall', raftChainStall],
  ['raft-chain-calm', raftChainCalm],
  ['lease-two-holders', leaseTwoHolders],
  ['torn-write', tornWrite],
  ['raft-old-leader', raftOldLeader],
  ['same-reply', sameReply],
  ['commit-wait-lie', commitWaitLie],
]);

export function noSuchScene(name: string): string {
  return `There is no scene “${name}”; there are ${[...scenes.keys()].join(', ')}.`;
}
