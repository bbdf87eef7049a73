// How diagrams word messages (`says`), and what they show of a server's state (`stands`) and disk (`overview`).
import type { Formatter, TraceEvent } from '#harness';
import { diskAfter } from '../../shared/process-views.ts';
import { raftRole } from '../../shared/raft-views.ts';
import type { Entry, Log, Message, Snapshot } from '../snapshots.ts';
import { EMPTY_LOG } from './cluster.ts';
import { endOf } from './state.ts';
import { showRange, showValues } from './wording.ts';

function showEntry({ command }: Entry): string {
  if (command === null) return '–';
  return command.value === null ? `✕${command.key}` : `${command.key}=${command.value}`;
}

/** `snapshot up to 5 (term 1), log: entry 6 (term 1)` */
function showDisk(events: readonly TraceEvent[]): string {
  const disk = diskAfter(events) as { log?: Log; snapshot?: Snapshot };
  const { log = EMPTY_LOG, snapshot } = disk;
  const terms = [...new Set(log.entries.map(({ term }) => term))].join(', ');
  const after = log.offset > 0 ? ` after entry ${log.offset} (term ${log.offsetTerm})` : '';
  const contradictsSnapshot = log.offset === snapshot?.index && log.offsetTerm !== snapshot.term;
  const conflict = contradictsSnapshot ? `, ${log.offset} had term ${log.offsetTerm}` : '';
  const entries =
    terms === ''
      ? `empty${after}`
      : `${showRange(log.offset + 1, endOf(log))} (term ${terms})${conflict}`;
  const saved = snapshot && `snapshot up to ${snapshot.index} (term ${snapshot.term})`;
  return `${(saved ?? 'no snapshot').padEnd(26)} log: ${entries}`;
}

/** Only the tour's leader sends heartbeats by itself. */
export const HEARTBEAT_TIMER = 'raft: heartbeat';

export const formatter: Formatter<Message> = {
  says: {
    Campaign: ({ term }) => `vote in term ${term}?`,
    Vote: () => 'yes',
    Append: ({ part }) =>
      part.entries.length === 0
        ? `nothing after ${part.offset}`
        : showRange(part.offset + 1, endOf(part)),
    InstallSnapshot: ({ snapshot }) => `snapshot up to ${snapshot.index}`,
    Confirm: ({ upTo }) => `I have up to ${upTo}`,
  },
  timeouts: (timer) => (timer === HEARTBEAT_TIMER ? 'a heartbeat is due' : undefined),
  importance(event) {
    if (event.kind === 'note' && Object(event.about).does === 'leads') return 'milestone';
    if (event.kind !== 'step') return undefined;
    if (event.label.startsWith('appends ')) return 'milestone';
    return event.label === 'heartbeat' ? 'chatter' : undefined;
  },
  stands(seen) {
    const role = raftRole(seen);
    const { log = EMPTY_LOG, lastApplied = 0, values = {} } = seen.fields;
    const { offset, offsetTerm, entries } = log as Log;
    const cut = { place: offset, value: 'cut', small: offsetTerm, isSure: true };
    const kept = entries.map((entry, nth) => {
      const place = offset + 1 + nth;
      return { place, value: showEntry(entry), small: entry.term, isSure: place <= lastApplied };
    });
    const also = `applied ${lastApplied}: ${showValues(values)}`;
    return role && { ...role, also, has: offset > 0 ? [cut, ...kept] : kept };
  },
  overview: { title: 'Written to the disks by then, flushed or not:', line: showDisk },
  legend:
    'Each entry has its term, and ✓ means applied. ✕a deletes a, – does nothing, and a snapshot replaces all up to “cut”.',
};
