import type { LabQuestion } from '#harness';
import type { ReplicationFacts } from '../../../shared/replication/outcome.ts';
import { brokers } from '../controller.ts';
import type { Settings } from './brokers.ts';

const FEW_RECORDS = 10;
const MANY_RECORDS = 100;
const LONG_WAIT_MS = 5_000;

export const questions: readonly LabQuestion<Settings, ReplicationFacts>[] = [
  {
    id: 'lose-one',
    question: 'Can a single crash lose a confirmed record?',
    start: { failure: 'leader dies' },
    free: ['acks', 'minIsr', 'unclean'],
    isOnceEnough: true,
    goals: ({ facts }) => ({ 'A confirmed record is lost': facts.lost > 0 }),
    hint: "Who has the record at the moment when it's confirmed?",
    answer: { acks: '1' },
    explanations: [
      {
        text: "With acks=1, the leader confirms before any follower has fetched. That's quicker, but its successor never hears of the last few records. They're the thin red line.",
        fits({ settings, facts, factsWith }) {
          const isQuicker = facts.medianMs < factsWith({ acks: 'all' }).medianMs;
          return settings.acks === '1' && isQuicker && facts.lost <= FEW_RECORDS;
        },
      },
    ],
  },
  {
    id: 'lose-a-hundred',
    question: 'Can you lose a hundred records, even with acks=all?',
    start: { acks: 'all' },
    free: ['failure', 'minIsr', 'unclean'],
    goals: ({ facts }) => ({
      [`At least ${MANY_RECORDS} confirmed records are lost`]: facts.lost >= MANY_RECORDS,
    }),
    hint: '"All" only means those that are in sync. What if another one comes back first?',
    answer: { failure: 'one by one', unclean: true },
    explanations: [
      {
        text: 'b came back first, and was allowed to lead although it was out of sync. The others then made their logs match its log, so they cut off everything that b had missed.',
        fits: ({ settings, facts, factsWith }) =>
          settings.failure === 'one by one' &&
          facts.lastLeader === 'b' &&
          factsWith({ unclean: false }).lost === 0,
      },
    ],
  },
  {
    id: 'neither-lose-nor-wait',
    question: 'Can you lose nothing here, and wait under five seconds?',
    start: { failure: 'one by one' },
    free: ['acks', 'minIsr', 'unclean'],
    goals: ({ facts }) => ({
      'No confirmed record is lost': facts.lost === 0,
      'Under 5 s without confirmations': facts.silentMs < LONG_WAIT_MS,
    }),
    hint: 'Look at second 12. Who is up, and which records does it have?',
    answer: 'impossible',
    explanations: [
      {
        text: 'While b is down, you can refuse new records, with a minimum of 3. If you take them, b comes back without them, so you either wait for a or give them up. Each costs time or data.',
        fits({ settings, facts }) {
          const onlyCostsTime = facts.lost === 0 && facts.silentMs >= LONG_WAIT_MS;
          if (settings.acks === 'all' && settings.minIsr === 3) return onlyCostsTime;
          if (settings.unclean) return facts.lastLeader === 'b' && facts.lost >= MANY_RECORDS;
          return facts.lastLeader === 'a' && onlyCostsTime;
        },
      },
    ],
  },
  {
    id: 'second-copy',
    question: 'Can you get every confirmed record onto two disks?',
    start: { failure: 'two at once' },
    free: ['acks', 'minIsr'],
    goals: ({ facts, settings }) => ({
      'None is confirmed with one copy': facts.singleCopies === 0,
      'The minimum lets one broker be down': settings.minIsr < brokers.length,
    }),
    hint: 'While c is alone, "all that are in sync" is only c. What if its disk broke then?',
    answer: { minIsr: 2 },
    explanations: [
      {
        text: 'With a minimum of 2, c refuses records while it is alone. The producer has to wait, but one broken disk can no longer destroy a confirmed record. With 3, every crash would stop the writes.',
        fits: ({ settings, facts, factsWith }) =>
          settings.minIsr === 2 &&
          facts.silentMs >= LONG_WAIT_MS &&
          factsWith({ failure: 'leader dies', minIsr: 3 }).silentMs >= LONG_WAIT_MS,
      },
    ],
  },
];
