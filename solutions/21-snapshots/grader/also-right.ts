import { alsoRight } from '#harness';

const SAVES = 'this.save({ index, term, values: this.values, replies: this.replies });';
const COMPACTS = `${SAVES}\n    this.cutLog(index);`;
const HAS_NEXT = 'if (next > this.log.offset) this.sendEntries(follower, next);';
const SENDS = "else this.sendSnapshot(follower, this.disk.read<Snapshot>('snapshot')!);";
const IS_NEW = 'if (snapshot.index > this.lastApplied) {';
const INSTALLS = 'this.save(snapshot);\n      this.load(snapshot);';
const CONFIRMS = 'this.confirm(leader, snapshot.index);';
const FITS = 'if (this.termAt(index) === term) this.cutLog(index);';
const FIELDS = 'lastApplied = 0;';
const CLASS = 'export class RaftServer extends Process<Message> {';

export default alsoRight(
  // Like etcd: https://github.com/etcd-io/etcd/pull/1837
  {
    'applies its own entries if its log has the last one of the snapshot': [
      IS_NEW,
      `if (this.termAt(snapshot.index) === snapshot.term) this.applyUpTo(snapshot.index);\n    ${IS_NEW}`,
    ],
    'sends a fresh snapshot of its state': [
      SENDS,
      `else {
      const { lastApplied: index, values, replies } = this;
      this.sendSnapshot(follower, { index, term: this.termAt(index), values, replies });
    }`,
    ],
  },
  // Like HashiCorp's Raft, with its TrailingLogs: https://github.com/hashicorp/raft/pull/704
  {
    'keeps three applied entries for slow followers': [
      [COMPACTS, `${SAVES}\n    this.cutLog(index - 3);`],
      [FITS, 'if (this.termAt(index) === term) this.cutLog(index - 3);'],
    ],
    'skips a compaction if nothing is new': [
      'const index = this.lastApplied;',
      `const index = this.lastApplied;
    if (index <= (this.disk.read<Snapshot>('snapshot')?.index ?? 0)) return;`,
    ],
  },
  // Like Openraft: https://github.com/databendlabs/openraft/pull/559, and pull/560
  {
    'deletes conflicting entries before it saves the snapshot': [
      INSTALLS,
      `const own = this.termAt(snapshot.index);
      if (own >= 0 && own !== snapshot.term) {
        const entries = this.log.entries.slice(0, this.lastApplied - this.log.offset);
        this.saveLog({ ...this.log, entries });
      }
      ${INSTALLS}`,
    ],
    'confirms all that it has applied': [CONFIRMS, 'this.confirm(leader, this.lastApplied);'],
  },
  {
    'waits half a second before it sends a snapshot again': [
      [FIELDS, `${FIELDS}\n  sentAt: Record<ProcessId, number> = {};`],
      [
        `${HAS_NEXT}\n    ${SENDS}`,
        `if (next > this.log.offset) return this.sendEntries(follower, next);
    if (this.now() < (this.sentAt[follower] ?? -Infinity) + 500) return;
    this.sentAt[follower] = this.now();
    this.sendSnapshot(follower, this.disk.read<Snapshot>('snapshot')!);`,
      ],
    ],
  },
  {
    'pauses for a second after each snapshot, with a timer for each follower': [
      [
        CLASS,
        `abstract class Pausing extends Process<Message> {
  paused = new Set<ProcessId>();

  override timeout(follower: string): void {
    this.paused.delete(follower);
  }
}

export class RaftServer extends Pausing {`,
      ],
      [
        SENDS,
        `else if (!this.paused.has(follower)) {
      this.paused.add(follower);
      this.setTimer(follower, 1_000);
      this.sendSnapshot(follower, this.disk.read<Snapshot>('snapshot')!);
    }`,
      ],
    ],
  },
  {
    'sends a snapshot with every tenth heartbeat, and otherwise the entries that it has': [
      [FIELDS, `${FIELDS}\n  beats: Record<ProcessId, number> = {};`],
      [
        SENDS,
        `else {
      const beats = this.beats[follower] ?? 0;
      this.beats[follower] = (beats + 1) % 10;
      if (beats > 0) this.sendEntries(follower, this.log.offset + 1);
      ${SENDS}
    }`,
      ],
    ],
  },
  {
    'saves its own snapshot in the background, unless a newer one has arrived by then': [
      COMPACTS,
      `if (this.unsaved === undefined) this.setTimer('save', 5);
    this.unsaved = { index, term, values: this.values, replies: this.replies };
  }

  unsaved: Snapshot | undefined = undefined;

  private finishCompacting(): void {
    const own = this.unsaved!;
    this.unsaved = undefined;
    if (own.index <= this.log.offset) return;
    this.save(own);
    this.cutLog(own.index);`,
    ],
    'installs one snapshot at a time in the background, unless the term has ended by then': [
      IS_NEW,
      `if (this.arrived !== undefined) return;
    this.arrived = { snapshot, leader, inTerm: this.currentTerm };
    this.setTimer('install', 30);
  }

  arrived: { snapshot: Snapshot; leader: ProcessId; inTerm: number } | undefined = undefined;

  override timeout(timer: string): void {
    if (timer === 'save') return this.finishCompacting();
    const { snapshot, leader, inTerm } = this.arrived!;
    this.arrived = undefined;
    if (inTerm !== this.currentTerm) return;
    ${IS_NEW}`,
    ],
  },
);
