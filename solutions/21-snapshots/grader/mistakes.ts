import { mistakes } from '#harness';

const INDEX = 'const index = this.lastApplied;';
const TERM = 'const term = this.termAt(index);';
const SAVES = 'this.save({ index, term, values: this.values, replies: this.replies });';
const COMPACTS = `${SAVES}\n    this.cutLog(index);`;
const RECOVERS = 'if (saved !== undefined) this.load(saved);';
const HAS_NEXT = 'if (next > this.log.offset) this.sendEntries(follower, next);';
const SENDS = "else this.sendSnapshot(follower, this.disk.read<Snapshot>('snapshot')!);";
const IS_NEW = 'if (snapshot.index > this.lastApplied) {';
const INSTALLS = 'this.save(snapshot);\n      this.load(snapshot);';
const CONFIRMS = 'this.confirm(leader, snapshot.index);';
const FITS = 'if (this.termAt(index) === term) this.cutLog(index);';
const FIELDS = 'lastApplied = 0;';

export default mistakes({
  'empties its log for every new snapshot': {
    classic: true,
    edit: [INSTALLS, `${INSTALLS}\n      this.resetLog(snapshot.index, snapshot.term);`],
    breaks: 'late-snapshot',
    keeps: ['compact', 'short-log', 'restart', 'send', 'install'],
    lesson:
      'A snapshot can arrive after later entries, and the leader has counted those. Keep them if the log has the last entry of the snapshot. etcd fixed this in 2014: https://github.com/etcd-io/etcd/pull/1763',
  },
  'cuts the log before it saves the snapshot': {
    classic: true,
    edit: [COMPACTS, `this.cutLog(index);\n    ${SAVES}`],
    breaks: 'compact',
    bet: 'In compact, cut the log first, and save the snapshot in the next line. Which guarantee does that break?',
    lesson:
      'A crash between the two lines leaves neither the entries nor the snapshot. In the other order, it leaves both.',
  },
  'does not flush the snapshot': {
    edit: [
      "this.disk.write('snapshot', snapshot);\n    this.disk.flush();",
      "this.disk.write('snapshot', snapshot);",
    ],
    breaks: 'compact',
    lesson: 'The snapshot and the log are two files. Only a flush puts one before the other.',
  },
  'takes a snapshot up to the end of the log': {
    edit: [INDEX, 'const index = this.lastIndex;'],
    breaks: 'compact',
    lesson:
      'The state only has the applied entries. Later ones may still be overwritten, and have to stay in the log.',
  },
  'gives the snapshot the current term': {
    edit: [TERM, 'const term = this.currentTerm;'],
    breaks: 'compact',
    bet: 'Save this.currentTerm as the term of your snapshot. Which guarantee does that break?',
    lesson:
      'The snapshot stands in for its last entry, in elections and when logs are compared. So it needs the term of that entry.',
  },
  'leaves the saved replies out of the snapshot': {
    edit: ['replies: this.replies });', 'replies: {} });'],
    breaks: 'compact',
    lesson: 'They are part of the state. Without them, a retry runs twice, on only some servers.',
  },
  'keeps the entries that a follower still needs': {
    edit: [
      COMPACTS,
      `${SAVES}
    const needed = this.state === 'leader' ? this.peers.map((id) => this.confirmed[id] ?? 0) : [];
    this.cutLog(Math.min(index, ...needed));`,
    ],
    breaks: 'short-log',
    breaksNoOther: true,
    lesson:
      "Then one dead follower fills the leader's disk. Give up on it, and send it a snapshot when it's back.",
  },
  'takes the offset of the log for the index of the snapshot': {
    edit: [
      RECOVERS,
      `if (saved === undefined) return;
    this.values = saved.values;
    this.replies = saved.replies;
    this.lastApplied = this.log.offset;`,
    ],
    breaks: 'restart',
    lesson:
      'After a crash between saving and cutting, the log still has entries that the snapshot covers. Skip them.',
  },
  'does not restore the saved replies': {
    edit: ['this.replies = replies;', ''],
    breaks: 'replay',
    lesson: 'A retry of a request in the snapshot would run again, and only on this server.',
  },
  'sends entries that are gone': {
    edit: ['next > this.log.offset', 'next >= this.log.offset'],
    breaks: 'send',
    lesson: 'Of entry log.offset, the log only knows the term.',
  },
  'sends a snapshot although it has the next entry': {
    edit: [
      HAS_NEXT,
      'if (next === 1 || next - 1 > this.log.offset) this.sendEntries(follower, next);',
    ],
    breaks: 'send',
    lesson:
      'A follower that has just installed the snapshot needs the entry right after it. It would get the snapshot for ever.',
  },
  'sends its current state under the index of its snapshot': {
    edit: [
      SENDS,
      `else {
      const { values, replies, log } = this;
      this.sendSnapshot(follower, { index: log.offset, term: log.offsetTerm, values, replies });
    }`,
    ],
    breaks: 'send',
    lesson: 'The state has moved on since. The follower would apply those entries twice.',
  },
  'sends each snapshot only once': {
    edit: [
      [FIELDS, `${FIELDS}\n  sent: Record<ProcessId, number> = {};`],
      [
        SENDS,
        `else if (this.sent[follower] !== this.log.offset) {
      this.sent[follower] = this.log.offset;
      this.sendSnapshot(follower, this.disk.read<Snapshot>('snapshot')!);
    }`,
      ],
    ],
    breaks: 'catches-up',
    lesson:
      'A snapshot is large, but it can be lost like any message. Send it again after a while.',
  },
  'goes on with the entries after a snapshot that it has only sent': {
    edit: [
      [FIELDS, `${FIELDS}\n  sent: Record<ProcessId, number> = {};`],
      [
        SENDS,
        `else if (this.sent[follower] === this.log.offset) this.sendEntries(follower, this.log.offset + 1);
    else {
      this.sent[follower] = this.log.offset;
      this.sendSnapshot(follower, this.disk.read<Snapshot>('snapshot')!);
    }`,
      ],
    ],
    breaks: 'catches-up',
    lesson:
      'If the snapshot is lost, those entries never fit. Messages keep flowing, but the follower stays behind.',
  },
  'merges the snapshot into its values': {
    edit: ['this.values = values;', 'this.values = { ...this.values, ...values };'],
    breaks: 'install',
    lesson:
      'A snapshot has no trace of a deleted key, so it has to replace the state. JGroups Raft merged: https://github.com/jgroups-extras/jgroups-raft/issues/301',
    switch: {
      title: 'Replace your state',
      rank: 1,
      step: 4,
      flaw: 'A follower copies the keys of a snapshot into the store that it already has.',
      rule: "A snapshot has to replace the whole state, because it doesn't mention the keys that were deleted.",
      hint: 'Which command leaves no trace in a snapshot? Commit it without s3, and compact. s1 only sends when its timer fires.',
      opening: {
        position:
          'All three servers have a=2. With each heartbeat, s1 sends a follower what it lacks.',
        moves: [
          's1 sets a key',
          'Run 100 ms',
          's1 → s2 Append 2',
          's1 → s3 Append 2',
          'Lose all messages',
        ],
      },
      win: [
        's1 deletes key a',
        's1: raft: heartbeat timeout',
        's1 → s2 Append 3',
        's2 → s1 Confirm 3',
        's1 compacts',
        's1: raft: heartbeat timeout',
        's1 → s3 InstallSnapshot',
      ],
    },
  },
  'keeps a log that is long enough, whatever its terms': {
    edit: [FITS, 'if (index <= this.lastIndex) this.cutLog(index);'],
    breaks: 'install',
    lesson:
      "An entry of another term is from another history, and the leader's entries never fit after it. HashiCorp's Raft was reported to fetch snapshots for ever that way: https://github.com/hashicorp/raft/issues/697",
  },
  'confirms before it saves': {
    edit: [
      [CONFIRMS, ''],
      [IS_NEW, `${CONFIRMS}\n    ${IS_NEW}`],
    ],
    breaks: 'install',
    lesson: 'A confirmation says that the entries are on disk, and the leader never takes it back.',
  },
  'installs a snapshot that is older than its state': {
    edit: [IS_NEW, 'if (snapshot.index > this.log.offset) {'],
    breaks: 'late-snapshot',
    lesson:
      'A follower may have applied more than it has cut. Openraft took its state back that way: https://github.com/databendlabs/openraft/pull/543',
  },
  'does not answer an old snapshot': {
    edit: [
      [CONFIRMS, ''],
      [INSTALLS, `${INSTALLS}\n      ${CONFIRMS}`],
    ],
    breaks: 'late-snapshot',
    lesson: 'The first confirmation may be lost. Then the leader sends that snapshot for ever.',
  },
  'trusts its log after a crash during an install': {
    edit: [
      RECOVERS,
      `if (saved === undefined) return;
    this.values = saved.values;
    this.replies = saved.replies;
    this.lastApplied = saved.index;`,
    ],
    breaks: 'half-installed',
    lesson:
      'A crash can leave the new snapshot next to the old log, so recovery has to finish the job. Openraft could be left with conflicting entries: https://github.com/databendlabs/openraft/pull/559',
  },
  'confirms its whole log for a repeated snapshot': {
    edit: [
      IS_NEW,
      `if (snapshot.index <= this.lastApplied) return this.confirm(leader, this.lastIndex);\n    ${IS_NEW}`,
    ],
    breaks: 'install',
    lesson:
      "A snapshot only proves that the logs agree up to its index. Later entries may be an old leader's.",
  },
  "compares the snapshot's term with the end of its log": {
    edit: [
      FITS,
      'if (index <= this.lastIndex && this.termAt(this.lastIndex) === term) this.cutLog(index);',
    ],
    breaks: 'late-snapshot',
    lesson:
      "The log may go on in a later term. Only the entry at the snapshot's index says whether it fits.",
  },
  'finishes an install with the current term': {
    edit: [
      RECOVERS,
      `if (saved !== undefined) {
      const fits = this.termAt(saved.index) === saved.term;
      this.load(fits ? saved : { ...saved, term: this.currentTerm });
    }`,
    ],
    breaks: 'half-installed',
    lesson: 'A snapshot may be of an earlier term than its leader.',
  },
  'passes on the last snapshot that it took itself': {
    edit: [
      [FIELDS, `${FIELDS}\n  own: Snapshot | undefined = undefined;`],
      [COMPACTS, `${COMPACTS}\n    this.own = this.disk.read<Snapshot>('snapshot');`],
      [SENDS, SENDS.replace('this.disk', 'this.own ?? this.disk')],
    ],
    breaks: 'install',
    lesson:
      'A snapshot that it got as a follower is its own, too, and the log only goes on after that one.',
  },
  'always keeps the entries after the snapshot': {
    edit: [
      'else this.resetLog(index, term);',
      'else this.saveLog({ offset: index, offsetTerm: term, entries: this.entriesAfter(index) });',
    ],
    breaks: 'install',
    lesson: 'If an entry was overwritten, all that came after it are from the same lost history.',
  },
  'empties its log unless it has applied more than the snapshot': {
    edit: [
      [IS_NEW, 'if (snapshot.index >= this.lastApplied) {'],
      [INSTALLS, `${INSTALLS}\n      this.resetLog(snapshot.index, snapshot.term);`],
    ],
    breaks: 'every-order',
    lesson:
      'A follower hears late of a commit, so lastApplied says nothing about what the leader has counted.',
  },
  'keeps the later entries and replies, without loading the state': {
    edit: [
      INSTALLS,
      `this.save(snapshot);
      if (this.termAt(snapshot.index) === snapshot.term) this.cutLog(snapshot.index);
      else this.load(snapshot);`,
    ],
    breaks: 'install',
    lesson:
      "That's step 6 of the paper's Figure 13, to the letter. But a follower may have an entry, and not have applied it.",
  },
  "restarts in its snapshot's term": {
    edit: [RECOVERS, `${RECOVERS}\n    if (saved !== undefined) this.currentTerm = saved.term;`],
    breaks: 'restart',
    lesson:
      "A snapshot's term is that of its last entry. The server may have voted in later terms since.",
  },
  'takes the term of a snapshot that it installs': {
    edit: [INSTALLS, `${INSTALLS}\n      this.currentTerm = snapshot.term;`],
    breaks: 'install',
    lesson:
      "A snapshot may be of an earlier term than its leader. The message has the leader's term.",
  },
  'gives up on a snapshot after a hundred tries': {
    edit: [
      [FIELDS, `${FIELDS}\n  tries: Record<ProcessId, number> = {};`],
      [
        HAS_NEXT,
        `this.tries[follower] = next > this.log.offset ? 0 : (this.tries[follower] ?? 0) + 1;
    if (this.tries[follower] > 100) return;
    ${HAS_NEXT}`,
      ],
    ],
    breaks: 'send',
    lesson:
      'A partition can outlast any number of tries, and a follower has no other way to catch up.',
  },
  'gives up on a snapshot after an hour': {
    edit: [
      [FIELDS, `${FIELDS}\n  behindSince: Record<ProcessId, number> = {};`],
      [
        HAS_NEXT,
        `if (next > this.log.offset) delete this.behindSince[follower];
    else if (this.now() - (this.behindSince[follower] ??= this.now()) > 3_600_000) return;
    ${HAS_NEXT}`,
      ],
    ],
    breaks: 'send',
    lesson:
      'A follower that was away for days is still a member, and the next majority may need it.',
  },
  'sends one snapshot a second, for all followers together': {
    edit: [
      [FIELDS, `${FIELDS}\n  sentAt = -Infinity;`],
      [
        SENDS,
        `else if (this.now() - this.sentAt >= 1_000) {
      this.sentAt = this.now();
      this.sendSnapshot(follower, this.disk.read<Snapshot>('snapshot')!);
    }`,
      ],
    ],
    breaks: 'send',
    lesson:
      'A follower that is down takes every turn, and the other one starves. Keep a time for each follower.',
  },
  'sends a snapshot again only after a minute': {
    edit: [
      [FIELDS, `${FIELDS}\n  resendAt: Record<ProcessId, number> = {};`],
      [
        SENDS,
        `else if (this.now() >= (this.resendAt[follower] ?? 0)) {
      this.resendAt[follower] = this.now() + 60_000;
      this.sendSnapshot(follower, this.disk.read<Snapshot>('snapshot')!);
    }`,
      ],
    ],
    breaks: 'send',
    breaksNoOther: true,
    lesson:
      "That's safe, but one lost message leaves the cluster without a spare copy for that long.",
  },
  'sends its snapshot along with every heartbeat': {
    edit: [
      HAS_NEXT,
      `const saved = this.disk.read<Snapshot>('snapshot');
    if (saved && next > this.log.offset) this.sendSnapshot(follower, saved);
    ${HAS_NEXT}`,
    ],
    breaks: 'send',
    breaksNoOther: true,
    lesson:
      'A follower ignores a snapshot that it has, but the whole state crosses the network each time.',
  },
  'saves in the background, even if a newer snapshot has arrived by then': {
    edit: [
      COMPACTS,
      `if (this.frozen === undefined) this.setTimer('save', 5);
    this.frozen = { index, term, values: this.values, replies: this.replies };
  }

  frozen: Snapshot | undefined = undefined;

  override timeout(timer: string): void {
    if (timer !== 'save') return super.timeout(timer);
    this.save(this.frozen!);
    this.cutLog(this.frozen!.index);
    this.frozen = undefined;`,
    ],
    breaks: 'every-order',
    lesson:
      "The leader's snapshot can arrive in between, and the older one then replaces it. Look again before you save.",
  },
  'saves in the background, and only checks beforehand that its snapshot is the newest': {
    edit: [
      COMPACTS,
      `if (index <= this.log.offset || this.pending !== undefined) return;
    this.pending = { index, term, values: this.values, replies: this.replies };
    this.setTimer('save', 5);
  }

  pending: Snapshot | undefined = undefined;

  override timeout(timer: string): void {
    if (timer !== 'save') return super.timeout(timer);
    this.save(this.pending!);
    this.cutLog(this.pending!.index);
    this.pending = undefined;`,
    ],
    breaks: 'late-snapshot',
    lesson:
      "The leader's snapshot can overtake the save, so the check belongs where the snapshot is written. In HashiCorp's Raft, the last snapshot's index could go back that way: https://github.com/hashicorp/raft/issues/248",
  },
  'compacts in the background, and keeps the entries that it had when it began': {
    edit: [
      COMPACTS,
      `if (this.begun !== undefined) return;
    const snapshot = { index, term, values: this.values, replies: this.replies };
    this.begun = { snapshot, kept: this.entriesAfter(index) };
    this.setTimer('save', 5);
  }

  begun: { snapshot: Snapshot; kept: readonly Entry[] } | undefined = undefined;

  override timeout(timer: string): void {
    if (timer !== 'save') return super.timeout(timer);
    const { snapshot, kept } = this.begun!;
    this.begun = undefined;
    if (snapshot.index <= this.log.offset) return;
    this.save(snapshot);
    const entries = [...kept, ...this.entriesAfter(snapshot.index + kept.length)];
    this.saveLog({ offset: snapshot.index, offsetTerm: snapshot.term, entries });`,
    ],
    breaks: 'compact',
    lesson:
      'A log does not only grow. A new leader can replace its last entries in between, so look at them when you cut it.',
  },
  'installs in the background, but decides at once whether its log fits': {
    edit: [
      `${IS_NEW}\n      ${INSTALLS}`,
      `if (this.waiting !== undefined) return;
    this.waiting = { snapshot, leader, fits: this.termAt(snapshot.index) === snapshot.term };
    this.setTimer('install', 5);
  }

  waiting: { snapshot: Snapshot; leader: ProcessId; fits: boolean } | undefined = undefined;

  override timeout(timer: string): void {
    if (timer !== 'install') return super.timeout(timer);
    const { snapshot, leader, fits } = this.waiting!;
    this.waiting = undefined;
    ${IS_NEW}
      ${INSTALLS}
      if (!fits) this.resetLog(snapshot.index, snapshot.term);`,
    ],
    breaks: 'every-order',
    lesson:
      'Delayed entries can arrive in between, and the leader counts them. Compare the log at the moment when you change it.',
  },
  'stays busy with an install that a new term has called off': {
    edit: [
      `${IS_NEW}\n      ${INSTALLS}`,
      `if (this.waiting !== undefined) return;
    this.waiting = { snapshot, leader, term: this.currentTerm };
    this.setTimer('install', 5);
  }

  waiting: { snapshot: Snapshot; leader: ProcessId; term: number } | undefined = undefined;

  override timeout(timer: string): void {
    if (timer !== 'install') return super.timeout(timer);
    const { snapshot, leader, term } = this.waiting!;
    if (term !== this.currentTerm) return;
    this.waiting = undefined;
    ${IS_NEW}
      ${INSTALLS}`,
    ],
    breaks: 'install',
    lesson:
      'It ignores every later snapshot, and never catches up. Work that is called off has to be cleared away, too.',
  },
  'waits for a hundred new entries before it compacts': {
    edit: [INDEX, `${INDEX}\n    if (index < this.log.offset + 100) return;`],
    breaks: 'compact',
    lesson:
      'Real servers have such a threshold, but here the caller of compact has already decided that it is time.',
  },
});
