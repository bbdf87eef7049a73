// Works out from the trace what each leader can know in its epoch, because people keep that in fields of their own.
import type { ProcessId, Trace, TraceEvent } from '#harness';
import type { Broker, Entry, Fetch, Message } from '../in-sync-replicas.ts';
import { brokers, type Cluster, type Name } from './cluster.ts';

/** What a broker does about one message or given timer, at once or in short timers of its own. */
export interface BrokerStep {
  readonly broker: Broker;
  readonly event: Extract<TraceEvent, { kind: 'deliver' | 'timeout' }>;
  readonly got: Message | undefined;
  readonly sent: readonly { event: TraceEvent; to: ProcessId; message: Message }[];
  /** Its last note, such as the one that `save` makes of a cut. */
  readonly note: TraceEvent | undefined;
  readonly before: { readonly log: readonly Entry[]; readonly mark: number };
}

/** Returns a function to call after each step of a run. It describes that step, if a broker has taken it. */
export function watchSteps(trace: Trace) {
  const states = new Map<Broker, BrokerStep['before']>();
  let unread = 0;
  return (cluster: Cluster): BrokerStep | undefined => {
    let event: BrokerStep['event'] | undefined;
    let note: TraceEvent | undefined;
    const sent = [];
    while (unread < trace.length) {
      const next = trace.at(unread++);
      if (!brokers.includes(next.process as Name)) continue;
      if (next.kind === 'deliver' || next.kind === 'timeout') event ??= next;
      // A step that a crash has cut short can't be expected to keep the rules.
      if (next.kind === 'crash') event = undefined;
      if (next.kind === 'note') note = next;
      if (next.kind === 'send')
        sent.push({ event: next, to: next.to, message: next.message as Message });
    }
    const broker = event && cluster[event.process as Name];
    const before = broker && states.get(broker);
    for (const id of brokers) {
      const each = cluster[id];
      if (each === broker || !states.has(each))
        states.set(each, { log: [...each.log], mark: each.highWatermark });
    }
    if (!event || !broker) return undefined;
    const got = event.kind === 'deliver' ? (event.message as Message) : undefined;
    return { broker, event, got, sent, note, before: before ?? states.get(broker)! };
  };
}

export const isLagCheck = ({ event }: BrokerStep) =>
  event.kind === 'timeout' && event.timer === 'lag';

export function findProposal({ sent }: BrokerStep) {
  for (const { event, message } of sent)
    if (message.type === 'AlterIsr') return { event, isr: message.isr };
  return undefined;
}

/** An offset, with the event at which the leader has learned it. */
interface KnownOffset {
  readonly offset: number;
  readonly event?: TraceEvent;
}
const NOTHING: KnownOffset = { offset: 0 };

/** What one leader has seen and done in one epoch. */
export class Leadership {
  /** Where its log ended when it was elected. */
  readonly start: KnownOffset;
  /** Where its log ended at the previous check for lag. */
  due = NOTHING;
  /** Like `due`, but 0 after a new version, because a leader may then begin to count again. */
  dueInVersion = NOTHING;
  openProposal: ReturnType<typeof findProposal>;
  private version = 0;
  private readonly fetches = new Map<ProcessId, { latest: KnownOffset; highest: KnownOffset }>();

  constructor({ before, event }: BrokerStep) {
    this.start = { offset: before.log.length, event };
  }

  /** A leader may go by either offset, so each rule takes the one that's in the leader's favour. */
  fetchesOf(follower: ProcessId) {
    return this.fetches.get(follower) ?? { latest: NOTHING, highest: NOTHING };
  }

  /** Takes in what the leader learns in a step. Call it before the step is judged. */
  learn({ broker, event, got }: BrokerStep): void {
    const { epoch, version } = broker.partition;
    if (version > this.version) {
      this.version = version;
      this.openProposal = undefined;
      this.dueInVersion = NOTHING;
    }
    if (event.kind !== 'deliver' || got?.type !== 'Fetch' || got.epoch !== epoch) return;
    const latest = { offset: agrees(got, broker.log) ? got.offset : 0, event };
    const { highest } = this.fetchesOf(event.from);
    this.fetches.set(event.from, {
      latest,
      highest: latest.offset < highest.offset ? highest : latest,
    });
  }

  /** Takes in what the leader has done in a step. Call it after the step is judged. */
  remember(step: BrokerStep): void {
    this.openProposal ??= findProposal(step);
    if (!isLagCheck(step)) return;
    this.due = { offset: step.broker.log.length, event: step.event };
    this.dueInVersion = this.due;
  }
}

const agrees = ({ offset, lastEpoch }: Fetch, log: readonly Entry[]) =>
  (log[offset - 1]?.epoch ?? 0) === lastEpoch;
