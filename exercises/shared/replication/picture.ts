// Draws a run of three replicas: their roles, when the producer waits, and what becomes of its records.
import type { LabLook, LabMark, LabTimeline } from '#harness';
import { joinIntoBars } from '../lab-bars.ts';
import {
  RECORD_COUNT,
  type ReplicaRole,
  type ReplicationRun,
  RUN_MS,
  SAMPLE_MS,
  WRITES,
} from './run.ts';

const ROLE_LOOKS: Readonly<Record<ReplicaRole, LabLook>> = {
  leader: 'leads',
  follower: 'first',
  candidate: 'second',
  'in sync': 'first',
  'out of sync': 'second',
  down: 'dashed',
};
const FATE_LOOKS = {
  'confirmed and kept': 'good',
  'confirmed, then lost': 'bad',
  'not confirmed': 'faint',
} as const;
const SINGLE_COPY = {
  look: 'risky',
  text: '1 copy',
  says: 'Only the leader had these records when it confirmed them, so one broken disk could have lost them.',
} as const;

export const formatAsSeconds = (ms: number): string => (ms / 1_000).toFixed(1);

export function drawReplication(run: ReplicationRun): LabTimeline {
  const seen = new Set<string>([...run.roles.values()].flat());
  const roleLooks = Object.entries(ROLE_LOOKS).filter(([role]) => seen.has(role));
  const copies = drawCopies(run);
  const isAtRisk = copies.some(({ look }) => look === 'risky');
  return {
    untilMs: RUN_MS,
    lanes: [
      ...[...run.roles].map(([id, roles]) => ({ label: id, marks: drawRoles(id, roles) })),
      { label: 'producer', above: 'rule', marks: drawSilences(run) },
      ...(run.copies ? [{ label: 'copies', marks: copies }] : []),
      { label: 'records', marks: drawFates(run) },
    ],
    legend: [
      ...[...roleLooks, ...Object.entries(FATE_LOOKS)].map(([says, look]) => [look, says] as const),
      ...(isAtRisk ? [['risky', 'confirmed on one disk'] as const] : []),
    ],
  };
}

function drawRoles(id: string, roles: readonly ReplicaRole[]): readonly LabMark[] {
  const samples = roles.map((text) => ({
    look: ROLE_LOOKS[text],
    text,
    says: `${id} is ${text}.`,
  }));
  return joinIntoBars(samples, SAMPLE_MS);
}

function drawSilences({ silences }: ReplicationRun): readonly LabMark[] {
  return silences.map(({ from, to }) => {
    const says = `The producer gets no confirmation for ${formatAsSeconds(to - from)} s.`;
    return { from, to, look: 'hollow', text: 'waits', says };
  });
}

function drawCopies({ copies }: ReplicationRun): readonly LabMark[] {
  const samples = Array.from({ length: RECORD_COUNT }, (_, i) => {
    const count = copies?.get(i + 1);
    if (count === undefined) return undefined;
    if (count < 2) return SINGLE_COPY;
    const says = `These records were on ${count} disks when they were confirmed.`;
    return { look: 'hollow', text: `${count} copies`, says } as const;
  });
  return joinIntoBars(samples, WRITES.everyMs, WRITES.fromMs);
}

function drawFates({ confirmedAt, lost, lastLeader }: ReplicationRun): readonly LabMark[] {
  const fateOf = (record: number) => {
    if (!confirmedAt.has(record)) return 'not confirmed';
    return lost.has(record) ? 'confirmed, then lost' : 'confirmed and kept';
  };
  const samples = Array.from({ length: RECORD_COUNT }, (_, i) => {
    const fate = fateOf(i + 1);
    const text = fate === 'confirmed and kept' ? 'kept' : fate;
    return { look: FATE_LOOKS[fate], text, says: `The records sent at this time are ${fate}.` };
  });
  const bars = joinIntoBars(samples, WRITES.everyMs, WRITES.fromMs);
  // The loss of a few records is only a pixel wide, so it needs words to be noticed.
  const firstLoss = bars.find(({ look }) => look === 'bad');
  const callout = `${lost.size} lost`;
  const text = `${callout}, because ${lastLeader} leads without them`;
  return bars.map((bar) => (bar === firstLoss ? { ...bar, text, callout } : bar));
}
