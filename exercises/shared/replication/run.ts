// One run of a producer and three replicas. The lab of exercise 26 uses it for Kafka's in-sync replicas, and
// people's own labs may use it for other protocols, such as Raft.
import {
  type FaultPlan,
  Process,
  type ProcessId,
  RuleBroken,
  simulate,
  type Simulation,
} from '#harness';
import type { ThreeReplicas } from './failures.ts';

/** Three replicas for one run, and how a producer talks to them. Records are numbered from 1 on. */
export interface ReplicaSet<Message, Replica> {
  /** The first one leads at the start. */
  readonly ids: ThreeReplicas;
  readonly createReplica: () => Replica;
  /** Further processes, which never fail. */
  readonly others?: Readonly<Record<ProcessId, () => Process<Message>>>;
  start?(world: Simulation<Process<Message>>): void;
  /** The replica that was elected last, even if it has died since. */
  findLeader(): ProcessId;
  requestFor(record: number): Message;
  recordConfirmedBy(message: Message): number | undefined;
  recordsOf(replica: Replica): readonly number[];
  /** How many replicas had a record when the leader confirmed it. Without this, the lab shows no copies. */
  copiesOf?(record: number): number;
  /** What the picture calls a replica that is up. Without this, it's a follower. */
  roleOf?(replica: Replica): ReplicaRole;
}

export type ReplicaRole = 'leader' | 'follower' | 'candidate' | 'in sync' | 'out of sync' | 'down';

export interface ReplicationRun {
  /** Each replica's role after every `SAMPLE_MS`. */
  readonly roles: ReadonlyMap<ProcessId, readonly ReplicaRole[]>;
  readonly lastLeader: ProcessId;
  /** When the producer got each record's confirmation, in the order of those times. */
  readonly confirmedAt: ReadonlyMap<number, number>;
  /** The confirmed records that the last leader lacks. */
  readonly lost: ReadonlySet<number>;
  /** How many replicas had each confirmed record at that moment, if the set counts them. */
  readonly copies?: ReadonlyMap<number, number> | undefined;
  /** The times without confirmations, from the first confirmation to the last write. */
  readonly silences: readonly { readonly from: number; readonly to: number }[];
}

export const WRITES = { fromMs: 100, toMs: 19_000, everyMs: 20 };
export const RECORD_COUNT = (WRITES.toMs - WRITES.fromMs) / WRITES.everyMs;
export const RUN_MS = 20_000;
export const SAMPLE_MS = 50;
/** The longest usual pause. It mustn't exceed Raft's shortest election timeout, or a quick failover would count as none. */
const PAUSE_MS = 150;

export const sentAt = (record: number) => WRITES.fromMs + (record - 1) * WRITES.everyMs;

export function simulateReplication<Message, Replica extends Process<Message>>(
  set: ReplicaSet<Message, Replica>,
  faults: FaultPlan,
  seed: number,
): ReplicationRun {
  const confirmedAt = new Map<number, number>();

  class Producer extends Process<Message> {
    written = 0;

    override start(): void {
      this.setTimer('write', WRITES.fromMs);
    }

    override timeout(): void {
      this.written += 1;
      this.send(set.findLeader(), set.requestFor(this.written));
      if (this.written < RECORD_COUNT) this.setTimer('write', WRITES.everyMs);
    }

    receive(message: Message): void {
      const record = set.recordConfirmedBy(message);
      if (record !== undefined && !confirmedAt.has(record)) confirmedAt.set(record, this.now());
    }
  }

  const world = simulate<Process<Message>>({
    processes: Object.fromEntries(set.ids.map((id) => [id, set.createReplica])),
    clients: { ...set.others, producer: Producer },
    latencyMs: [5, 25],
    maxEvents: 500_000,
    faults,
    seed,
  });
  set.start?.(world);

  const replicaAt = (id: ProcessId) => world.machine(id).instance as Replica;
  const roleOf = (id: ProcessId) =>
    world.machine(id).up ? (set.roleOf?.(replicaAt(id)) ?? 'follower') : 'down';
  const roles = new Map<ProcessId, ReplicaRole[]>(set.ids.map((id) => [id, []]));
  for (let ms = 0; ms < RUN_MS; ms += SAMPLE_MS) {
    world.runFor(SAMPLE_MS);
    for (const [id, samples] of roles) samples.push(roleOf(id));
  }
  if (confirmedAt.size === 0)
    throw new RuleBroken('No record was confirmed in the whole run.', 'nowhere');

  const lastLeader = set.findLeader();
  const kept = new Set(set.recordsOf(replicaAt(lastLeader)));
  const lost = new Set([...confirmedAt.keys()].filter((record) => !kept.has(record)));
  const silences = [...confirmedAt.values()]
    .map((from, i, times) => ({ from, to: times[i + 1] ?? WRITES.toMs }))
    .filter(({ from, to }) => to - from > PAUSE_MS);
  const copies =
    set.copiesOf &&
    new Map([...confirmedAt.keys()].map((record) => [record, set.copiesOf!(record)]));
  return { roles, lastLeader, confirmedAt, lost, copies, silences };
}
