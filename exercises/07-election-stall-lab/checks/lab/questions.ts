// The lab's questions, with their answers. Play them before you read on.
import type { LabQuestion, ProcessId } from '#harness';
import { HEALTHY_PERCENT, STALLED_PERCENT, type StallFacts } from './facts.ts';
import {
  FIRST_LEADER,
  HUB,
  HUB_WITHOUT_LEADER,
  listNeighbours,
  listWellConnected,
  type StallSettings,
  TWO_TAILS,
} from './settings.ts';

/** Whether some server can't hear this leader, but reaches one of its followers. */
function hasDisruptor(settings: StallSettings, leader: ProcessId): boolean {
  const followers = listNeighbours(settings, leader);
  return followers
    .flatMap((id) => listNeighbours(settings, id))
    .some((id) => id !== leader && !followers.includes(id));
}

export const questions: readonly LabQuestion<StallSettings, StallFacts>[] = [
  {
    id: 'stall',
    question: 'Can you keep plain Raft stalling, although a majority can still talk?',
    start: {},
    free: ['cut'],
    goals: ({ settings, facts }) => ({
      'Some server reaches a majority': listWellConnected(settings).length > 0,
      [`The cluster works less than ${HEALTHY_PERCENT}% of the time`]:
        facts.usable < HEALTHY_PERCENT,
      'It never settles': !facts.hasSettled,
    }),
    hint: 'The trouble ends as soon as a server wins that everybody hears. What if there is no such server?',
    answer: { cut: TWO_TAILS },
    explanations: [
      {
        text: "Some server can't hear the winner, so it starts a new term. A neighbour passes that term on, and the leader has to step down. Raft stays safe, but it keeps stalling.",
        fits: ({ settings, facts }) =>
          facts.newTerms > 0 && hasDisruptor(settings, facts.lastWinner),
      },
    ],
  },
  {
    id: 'calm',
    question: 'Can a single remedy calm this network?',
    start: { cut: TWO_TAILS },
    free: ['stickiness', 'preVote', 'checkQuorum', 'isMended'],
    goals: ({ settings: { stickiness, preVote, checkQuorum }, facts }) => ({
      'Exactly one remedy is on': [stickiness, preVote, checkQuorum].filter(Boolean).length === 1,
      's3 stays a usable leader': facts.elections === 0 && facts.longestStallMs === 0,
    }),
    hint: 'The trouble travels from s4 through s2 to s3. Where could you stop it?',
    answer: { preVote: true },
    explanations: [
      {
        text: "s4 still starts term after term, but s2 hears its leader and ignores them. That's also what keeps a real etcd calm here. What will s4's term do when the links come back? Try it.",
        fits: ({ settings, facts }) =>
          settings.stickiness && !settings.isMended && facts.newTerms > 1,
      },
      {
        text: 's4 hears no leader, but now it asks first. No majority says yes, so it never starts the term that would depose s3. Does another remedy do as well, even when the links come back?',
        fits: ({ settings, facts }) => settings.preVote && facts.newTerms === 0,
      },
    ],
  },
  {
    id: 'worse',
    question: 'Can you find a network in which PreVote stalls for good?',
    start: { preVote: true },
    free: ['cut', 'preVote', 'checkQuorum'],
    goals: ({ settings, facts }) => ({
      'Only PreVote is on': settings.preVote && !settings.checkQuorum,
      'Some server reaches a majority': listWellConnected(settings).length > 0,
      'The cluster stalls for good': facts.usable < STALLED_PERCENT,
    }),
    hint: "PreVote protects any leader that is still heard. Leave s3 one follower, and make the others need that follower's vote.",
    answer: { cut: HUB },
    explanations: [
      {
        text: "s3 has lost its majority, but its last follower still hears it, and says no to everybody. So PreVote protects a leader that plain Raft would depose (switch it off to compare). Which server could notice that the leader is useless? Think before you try CheckQuorum, because you'll write that rule in Build.",
        fits: ({ settings, facts, factsWith }) =>
          listNeighbours(settings, FIRST_LEADER).length === 1 &&
          facts.newTerms === 0 &&
          facts.doesLastWinnerLead &&
          factsWith({ preVote: false }).newTerms > 0,
      },
    ],
  },
  {
    id: 'stall-anyway',
    question: 'Can you stall it even with all three remedies?',
    start: { stickiness: true, preVote: true, checkQuorum: true },
    free: ['cut', 'isBehind'],
    goals: ({ settings, facts }) => ({
      'Some server reaches a majority': listWellConnected(settings).length > 0,
      'The cluster stalls for good': facts.usable < STALLED_PERCENT,
    }),
    hint: "Reaching a majority isn't enough to get its votes. Compare the logs, and remember that whoever hears a leader catches up.",
    answer: { cut: HUB_WITHOUT_LEADER, isBehind: true },
    explanations: [
      {
        text: 'Only s1 reaches a majority, but its log is too old to get votes. Letting it win would erase a committed entry, so Raft waits until somebody mends the network.',
        fits: ({ settings, facts }) =>
          settings.isBehind && listWellConnected(settings).join() === 's1' && !facts.canAnybodyWin,
      },
    ],
  },
];
