// How diagrams show the messages, each broker's log, and the controller's list.
import type { Formatter, TraceEvent } from '#harness';
import { diskAfter } from '../../shared/process-views.ts';
import type { Entry, Message, Partition } from '../in-sync-replicas.ts';

const TIMEOUTS: Record<string, string> = {
  fetch: 'fetches',
  lag: 'checks for lag',
  heartbeat: 'asks for news',
  session: 'checks on the leader',
};

/** `[1:tea 3:pie]`, by what a broker has saved. Undefined for the other processes, which count no lives. */
function showSavedLog(events: readonly TraceEvent[]): string | undefined {
  const { life, log = [] } = diskAfter(events);
  if (life === undefined || !Array.isArray(log)) return undefined;
  const records = log.map((entry?: Entry) => `${entry?.epoch}:${entry?.value}`);
  const earlier = log.length > MAX_RECORDS ? [`(${log.length - MAX_RECORDS} more)`] : [];
  return `[${[...earlier, ...records.slice(-MAX_RECORDS)].join(' ')}]`;
}

/** About as many as fit on a line. */
const MAX_RECORDS = 8;

export const inSyncReplicas: Formatter<Message> = {
  says: {
    Produce: ({ value }) => `write ${value}`,
    Confirmed: ({ value }) => `${value} confirmed`,
    Refused: ({ value }) => `${value} refused`,
    Fetch: ({ offset, epoch, lastEpoch }) =>
      offset === 0 || lastEpoch === epoch
        ? `fetch from ${offset} (epoch ${epoch})`
        : `fetch from ${offset} (epoch ${epoch}, lastEpoch ${lastEpoch})`,
    Records: ({ records, highWatermark }) =>
      `${records.map(({ value }) => value).join() || 'nothing'}, mark ${highWatermark}`,
    Diverged: ({ epoch, end }) => `epoch ${epoch} ends at ${end}`,
    AlterIsr: ({ isr }) => `make the ISR ${isr}`,
    Heartbeat: () => 'any news?',
    Metadata: ({ partition: { leader, epoch, isr } }) =>
      `${leader} leads epoch ${epoch}, ISR ${isr}`,
  },
  formerlySaid: { Fetch: ({ offset, epoch }) => `fetch from ${offset} (epoch ${epoch})` },
  timeouts: (timer) => TIMEOUTS[timer],
  importance(event, got) {
    // The controller's other notes only change the ISR.
    const isElection = event.kind === 'note' && event.text.includes(' leads epoch ');
    if (isElection || got?.type === 'Produce') return 'milestone';
    // The row after such a timer, or after a call by the test, says the same.
    const isPrelude = event.kind === 'step' || (event.kind === 'timeout' && event.timer !== 'lag');
    const isChatter = isPrelude || got?.type === 'Heartbeat' || event.kind === 'clock-step';
    return isChatter ? 'chatter' : undefined;
  },
  stands({ process, fields, disk, isDown, got, before }) {
    if (process?.startsWith('producer'))
      return {
        is:
          got?.type === 'Confirmed'
            ? `${got.value} is confirmed`
            : before.is || 'no confirmation yet',
      };
    const partition = fields['partition'] as Partition | undefined;
    if (partition === undefined) return undefined;
    const { leader, epoch, isr } = partition;
    if (process === 'controller')
      return { is: `ISR ${isr}`, also: `${leader} leads epoch ${epoch}` };
    const mark = Number(disk?.get('highWatermark') ?? 0);
    const has = ((disk?.get('log') ?? []) as Entry[]).map((entry, offset) => ({
      value: entry.value,
      small: entry.epoch,
      place: offset,
      isSure: offset < mark,
    }));
    if (isDown || !leader) return { is: 'knows no leader', also: `mark ${mark}`, has };
    if (leader !== process)
      return { is: `follower in epoch ${epoch}`, also: `mark ${mark}`, leads: false, has };
    return { is: `leader in epoch ${epoch}`, also: `mark ${mark}, ISR ${isr}`, leads: true, has };
  },
  overview: { title: 'Logs by then (epoch:record):', line: showSavedLog },
  legend: "Each record has its epoch, and ✓ means that it's below this broker's high-water mark.",
};
