import { mistakes } from '#harness';
import {
  appliesAfter,
  DROP_OLD_REQUESTS,
  followerHoldsEarlyRequests,
  followerQueuesRequests,
  leaderQueuesWrites,
  REFUSE_QUEUED_WRITE,
} from './queues.ts';

/** Moves in which s1 becomes the leader, and crashes with an entry that only it has. */
const S1_CRASHES_WITH_X = [
  's1: election timeout',
  'Run 100 ms',
  'alice writes x to s1',
  'alice → s1 Write',
  'Lose all messages',
  's1 crashes',
];

export default mistakes({
  // ── One log ──────────────────────────────────────────────────────────────────────────────────
  'names its own term as prevLogTerm': {
    edit: ['prevLogTerm: this.termAt(prevLogIndex),', 'prevLogTerm: this.currentTerm,'],
    breaks: 'heartbeats',
    lesson: 'An entry keeps the term of the leader that added it, which may be an earlier one.',
  },
  'keeps a write only in memory': {
    edit: ['command }];\n    this.saveLog();', 'command }];'],
    breaks: 'takes-writes',
    lesson:
      'A leader counts its own copy towards the majority, so that copy has to survive a crash.',
  },
  'sends one entry too few': {
    edit: ['entries: this.log.slice(prevLogIndex),', 'entries: this.log.slice(prevLogIndex + 1),'],
    breaks: 'one-log',
    lesson:
      'Entries are numbered from 1, and arrays from 0. The entry after prevLogIndex is log[prevLogIndex].',
  },
  'sends only when there is something new': {
    edit: [
      'prevLogIndex = (this.nextIndex.get(peer) ?? 1) - 1;',
      'prevLogIndex = (this.nextIndex.get(peer) ?? 1) - 1;\n    if (prevLogIndex === this.lastLogIndex) return;',
    ],
    breaks: 'repair',
    lesson:
      'A message without entries is the heartbeat. It keeps followers from campaigning, and tells them what is committed.',
  },
  'builds its message, but never sends it': {
    edit: ['- 1;\n    this.send(peer, {', '- 1;\n    void ({'],
    breaks: 'one-log',
    lesson: 'Followers never ask for entries. They only get what their leader sends.',
  },
  'sends its whole log after prevLogIndex': {
    edit: ['entries: this.log.slice(prevLogIndex),', 'entries: this.log,'],
    breaks: 'one-log',
    lesson:
      "An entry doesn't carry its index. The follower puts the first one right after prevLogIndex.",
  },
  'appends behind a conflict': {
    edit: ['this.log.slice(0, prevLogIndex + first)', 'this.log'],
    breaks: 'repair',
    lesson:
      "A conflicting entry and all after it have to go first. Otherwise the leader's entries get the wrong indexes.",
  },
  'compares indexes but not terms': {
    edit: ['this.termAt(prevLogIndex) === prevLogTerm', 'prevLogIndex <= this.lastLogIndex'],
    breaks: 'repair',
    classic: true,
    bet: 'Let a follower take entries whenever its log is long enough, whatever is in it. Which guarantee breaks?',
    lesson:
      'Two logs of the same length can hold different entries. Only the term tells them apart. Kafka compared offsets alone until it got leader epochs (the second scenario of KIP-101).',
    switch: {
      title: 'Compare the terms',
      rank: 2,
      step: 3,
      flaw: "A follower takes its log to match the leader's as soon as it's long enough.",
      rule: 'Logs of the same length can differ. Only an entry with the same index and term proves that they agree up to there.',
      hint: 'A new leader begins by assuming that everybody has its whole log. Bring s1 back, and let it hear from such a leader.',
      opening: {
        position:
          's1 has crashed with x in its log, and the others have since committed y at the same index.',
        moves: [
          ...S1_CRASHES_WITH_X,
          's2: election timeout',
          'Run 100 ms',
          'bob writes y to s2',
          'Run 100 ms',
          'Lose all messages',
        ],
      },
      win: [
        's1 restarts',
        's3: election timeout',
        's3 → s2 RequestVote',
        's2 → s3 RequestVoteReply',
        's3 → s1 AppendEntries',
      ],
    },
  },
  'trusts every heartbeat': {
    edit: [
      'const fits = this.termAt(prevLogIndex) === prevLogTerm;',
      'const fits = entries.length === 0 || this.termAt(prevLogIndex) === prevLogTerm;',
    ],
    breaks: 'repair',
    lesson:
      'A heartbeat is an AppendEntries like any other. A yes to it tells the leader that both logs are the same up to there.',
  },
  'never backs up': {
    edit: [
      '    this.nextIndex.set(from, matchIndex + 1);\n    if (success) {',
      '    if (success) {\n      this.nextIndex.set(from, matchIndex + 1);',
    ],
    breaks: 'repair',
    lesson:
      'If a follower says no, it lacks something earlier. Sending the same again gets the same answer.',
  },
  'truncates on every append': {
    edit: [
      'if (first >= 0) {\n      this.log = [...this.log.slice(0, prevLogIndex + first), ...entries.slice(first)];',
      'if (first >= 0 || this.lastLogIndex > prevLogIndex + entries.length) {\n      this.log = [...this.log.slice(0, prevLogIndex), ...entries];',
    ],
    breaks: 'late-messages',
    lesson:
      'An old message knows nothing of newer entries. Only a conflict is a reason to remove some.',
  },
  'follows a leader whose term is over': {
    edit: ['request.term !== this.currentTerm || !fits', '!fits'],
    breaks: 'late-messages',
    lesson:
      'An old leader may not know that its term is over. Whoever knows better has to refuse its entries.',
  },
  'moves nextIndex on only with matchIndex': {
    edit: [
      [
        '    if (matchIndex < known) return;\n',
        '    if (success && matchIndex <= known) return;\n',
      ],
    ],
    breaks: 'late-messages',
    lesson:
      'A late no sets nextIndex back. The next yes confirms nothing new, but has to move it on again. Otherwise each heartbeat carries the same entries.',
  },
  'replaces an entry, but keeps those behind it': {
    edit: [
      '...entries.slice(first)];',
      '...entries.slice(first), ...this.log.slice(prevLogIndex + entries.length)];',
    ],
    breaks: 'log-matching',
    lesson: 'If one entry is wrong, so is everything that was written after it.',
  },
  'backs up below the first entry': {
    edit: [
      ['    if (matchIndex < known) return;\n', ''],
      [
        '    this.nextIndex.set(from, matchIndex + 1);\n    if (success) {',
        '    if (success) {\n      this.nextIndex.set(from, matchIndex + 1);',
      ],
      [
        '    } else this.sendEntries(from);',
        '    } else {\n      this.nextIndex.set(from, (this.nextIndex.get(from) ?? 1) - 1);\n      this.sendEntries(from);\n    }',
      ],
    ],
    breaks: 'nothing-lost',
    lesson:
      'The same no can arrive twice, and each one lowers nextIndex. At 0, log.slice(-1) is the end of the log, not its beginning.',
  },

  'sends its whole log with every heartbeat': {
    edit: ['const prevLogIndex = (this.nextIndex.get(peer) ?? 1) - 1;', 'const prevLogIndex = 0;'],
    breaks: 'repair',
    breaksNoOther: true,
    isUnsafe: false,
    lesson:
      'It works, until the log has a million entries. The follower has said what it has, so send it the rest.',
  },
  'sends each entry only once': {
    edit: [
      ['  /** TODO 1 (§5.3)', '  sent = new Map<ProcessId, number>();\n\n  /** TODO 1 (§5.3)'],
      [
        'entries: this.log.slice(prevLogIndex),',
        'entries: this.sent.get(peer) === this.lastLogIndex ? [] : this.log.slice(prevLogIndex),',
      ],
      [
        '      leaderCommit: this.commitIndex,\n    });',
        '      leaderCommit: this.commitIndex,\n    });\n    this.sent.set(peer, this.lastLogIndex);',
      ],
    ],
    breaks: 'repair',
    lesson:
      "A message can get lost, or be refused because something earlier is missing. So send an entry until the follower says that it's there.",
  },
  "removes what its leader didn't send": {
    edit: [
      '    const matchIndex = prevLogIndex + entries.length;\n',
      `    const matchIndex = prevLogIndex + entries.length;
    if (this.termAt(matchIndex + 1) < this.currentTerm && this.lastLogIndex > matchIndex) {
      this.log = this.log.slice(0, matchIndex);
      this.saveLog();
    }
`,
    ],
    breaks: 'late-messages',
    lesson:
      'A leader may send one entry at a time. That it stops there says nothing about what comes next, and that may be committed.',
  },
  'adds the same command only once': {
    edit: [
      '    this.log = [...this.log, { term: this.currentTerm, command }];',
      '    if (this.log.some((entry) => entry.command === command)) return;\n    this.log = [...this.log, { term: this.currentTerm, command }];',
    ],
    breaks: 'honest-answers',
    lesson:
      'Somebody may want the same thing twice. Only a number can tell a retry from a new command, and exercise 12 is about that.',
  },

  // ── Commit ───────────────────────────────────────────────────────────────────────────────────
  'never counts the copies': {
    edit: ['      this.advanceCommitIndex();\n', ''],
    breaks: 'commit-index',
    lesson: 'Any yes may complete a majority, so count again after each one.',
  },
  'takes half for a majority': {
    edit: ['Math.floor(matched.length / 2)', 'Math.ceil(matched.length / 2) - 1'],
    breaks: 'commit-index',
    lesson: 'A majority is more than half, so it takes three of four servers.',
  },
  "commits an old term's entry by counting": {
    edit: [' || !isMine', ''],
    breaks: 'figure-8',
    keeps: ['committed', 'survives-crash', 'honest-answers', 'all-agree'],
    classic: true,
    bet: 'A majority has an entry from an earlier term. Let the leader commit it at once. Which guarantee breaks?',
    lesson:
      'A server whose last entry is from a later term can still win, and replace it. An entry of your own term on top protects everything below it.',
    switch: {
      title: "Commit what's safe",
      rank: 3,
      step: 5,
      isPuzzle: true,
      flaw: 'A leader commits any entry as soon as a majority has it.',
      rule: "A leader may only commit an entry that no future leader can replace, and copies on a majority don't always ensure that.",
      hint: 'Let s1 lead again and spread x, which may take two timeouts. Voters prefer the log that ends in the later term, so who can still win after that?',
      opening: {
        position: 'Two leaders have crashed, each with an entry that only it has.',
        moves: [
          ...S1_CRASHES_WITH_X,
          's3: election timeout',
          'Run 100 ms',
          'bob writes y to s3',
          'bob → s3 Write',
          'Lose all messages',
          's3 crashes',
        ],
      },
      win: [
        's1 restarts',
        's1: election timeout',
        's1: election timeout',
        'Run 100 ms',
        's1 crashes',
        's3 restarts',
        's3: election timeout',
        's3: election timeout',
        'Run 100 ms',
      ],
    },
  },
  'commits old entries before its own empty one has arrived': {
    edit: [
      [
        '    this.matchIndex = new Map(this.peers.map((peer) => [peer, 0]));',
        `    this.matchIndex = new Map(this.peers.map((peer) => [peer, 0]));
    this.log = [...this.log, { term: this.currentTerm, command: '' }];
    this.saveLog();`,
      ],
      ['this.termAt(index) === this.currentTerm', 'this.lastLogTerm === this.currentTerm'],
    ],
    breaks: 'figure-8',
    lesson:
      'An entry of its own term protects the old ones once a majority has it. In the log of the leader alone, it protects nothing.',
  },
  'counts answers from an old term': {
    edit: [
      "if (this.state !== 'leader' || term !== this.currentTerm) return;",
      "if (this.state !== 'leader') return;",
    ],
    breaks: 'figure-8',
    lesson:
      'The follower was right at that time. Since then, another leader may have replaced what it had.',
  },
  'commits more than it has checked': {
    edit: ['Math.min(leaderCommit, matchIndex)', 'Math.min(leaderCommit, this.lastLogIndex)'],
    breaks: 'committed',
    lesson:
      'Behind the entries of this message, your log may still hold others, from an old leader. You only know that it matches up to there.',
  },
  'takes leaderCommit as it is': {
    edit: ['Math.min(leaderCommit, matchIndex)', 'leaderCommit'],
    breaks: 'committed',
    lesson:
      "The leader may have committed more than this message has brought. Commit only as far as you know that your log is the leader's.",
  },
  'lets its commitIndex go back': {
    needs: 'a follower that gets an old message, and then leads',
    edit: [
      'Math.max(this.commitIndex, Math.min(leaderCommit, matchIndex))',
      'Math.min(leaderCommit, matchIndex)',
    ],
    breaks: 'figure-8',
    lesson:
      "An old message has an old leaderCommit. If this server leads next, it doesn't tell its followers what it has applied itself.",
  },
  'counts itself twice': {
    edit: [
      'matched[Math.floor(matched.length / 2)]',
      'matched[Math.floor(matched.length / 2) - 1]',
    ],
    breaks: 'committed',
    lesson: 'Your own copy is one of them. Two of four is no majority.',
  },
  'applies before it commits': {
    edit: [
      '    this.sendToAll();\n  }\n\n  /** TODO 3',
      '    this.commitIndex = this.lastLogIndex;\n    this.applyCommitted();\n    this.sendToAll();\n  }\n\n  /** TODO 3',
    ],
    breaks: 'committed',
    lesson:
      'If the leader crashes now, the entry is gone, and its client has already been told that it was done.',
    switch: {
      title: 'Wait for a majority',
      rank: 1,
      step: 2,
      flaw: 'A leader applies a write at once, without waiting for a majority.',
      rule: 'An entry is only applied once a majority has it. Until then, a server without it can be elected.',
      hint: 'Give s1 a write that the others never hear of. Then they can elect a new leader, and the other client can write to that one.',
      opening: {
        position: 's1 is the leader, and all three logs are the same.',
        moves: ['s1: election timeout', 'Run 100 ms', 'Lose all messages'],
      },
      win: [
        'alice writes x to s1',
        'alice → s1 Write',
        'Lose all messages',
        's2: election timeout',
        's2 → s3 RequestVote',
        's3 → s2 RequestVoteReply',
        'bob writes y to s2',
        'bob → s2 Write',
      ],
    },
  },
  'says yes to an old heartbeat': {
    edit: [
      'request.term !== this.currentTerm || !fits',
      '(request.term !== this.currentTerm && entries.length > 0) || !fits',
    ],
    breaks: 'late-messages',
    lesson:
      'A heartbeat without entries changes nothing, but your yes counts. If its sender leads again by now, it takes that for an answer to what it has sent since.',
  },
  'remembers its first own entry for too long': {
    edit: [
      ['  /** TODO 1 (§5.3)', '  firstOwn = 0;\n\n  /** TODO 1 (§5.3)'],
      [
        '    this.saveLog();\n    this.answerLater(from, id);',
        '    this.saveLog();\n    this.firstOwn ||= this.lastLogIndex;\n    this.answerLater(from, id);',
      ],
      ['this.termAt(index) === this.currentTerm', 'this.firstOwn > 0 && index >= this.firstOwn'],
    ],
    breaks: 'figure-8',
    lesson:
      'The same server can lead twice. What it keeps for its time as a leader has to start again each time.',
  },
  'only looks at the entry that was just confirmed': {
    edit: [
      '      this.advanceCommitIndex();\n    } else',
      `      const have = this.peers.filter((id) => (this.matchIndex.get(id) ?? 0) >= matchIndex);
      if (2 * (have.length + 1) > this.everyone.length) this.advanceCommitIndex();
    } else`,
    ],
    breaks: 'committed',
    lesson:
      'Whoever has entry 3 also has entry 2. So an answer about one entry can be what another one was waiting for.',
  },
  'only says yes to what is new': {
    edit: [
      'const matchIndex = prevLogIndex + entries.length;',
      'const matchIndex = prevLogIndex + (first < 0 ? 0 : entries.length);',
    ],
    breaks: 'repair',
    lesson:
      'The first yes may have got lost. So the leader asks again, and wants to know what you have, not what you have just added.',
  },
  'waits for every follower': {
    edit: ['matched[Math.floor(matched.length / 2)]', 'matched[matched.length - 1]'],
    breaks: 'famous-failures',
    lesson:
      'Then a single crash stops everything. A majority is enough, because every later leader needs one, too.',
  },
  'never tells what is committed': {
    edit: ['leaderCommit: this.commitIndex', 'leaderCommit: 0'],
    breaks: 'all-agree',
    lesson: 'Followers have the entries, but only the leader can count who else does.',
  },
  'sorts numbers as text': {
    edit: ['matched.sort((a, b) => b - a);', 'matched.sort().reverse();'],
    breaks: 'nothing-lost',
    lesson:
      'Without a function that compares them, JavaScript sorts numbers as text, and 10 comes before 9. It takes ten entries to notice.',
  },
  'applies only the newest entry': {
    edit: [
      'while (this.lastApplied < this.commitIndex) {\n      this.lastApplied += 1;',
      'if (this.lastApplied < this.commitIndex) {\n      this.lastApplied = this.commitIndex;',
    ],
    breaks: 'same-order',
    lesson: 'One message can commit several entries, and each of them changes something.',
  },

  // ── Crashes and clients ──────────────────────────────────────────────────────────────────────
  'truncates to its high-water mark': {
    edit: [
      [
        '  /** TODO 1 (§5.3)',
        `  override start(): void {
    this.log = this.log.slice(0, this.disk.read<number>('highWaterMark') ?? this.lastLogIndex);
    this.saveLog();
    super.start();
  }

  /** TODO 1 (§5.3)`,
      ],
      [
        '    this.applyCommitted();\n    this.reply(from, true, matchIndex);',
        `    this.applyCommitted();
    this.disk.write('highWaterMark', this.commitIndex);
    this.disk.flush();
    this.reply(from, true, matchIndex);`,
      ],
    ],
    breaks: 'survives-crash',
    classic: true,
    lesson:
      "A follower hears late what is committed. So the end of its log may be committed already, and be the only copy that's left. Kafka lost messages this way (the first scenario of KIP-101).",
  },
  'saves what is committed before the log': {
    needs: 'a crash between two lines of code',
    edit: [
      [
        '  /** TODO 1 (§5.3)',
        `  override start(): void {
    this.commitIndex = Math.min(this.disk.read<number>('commitIndex') ?? 0, this.lastLogIndex);
    this.applyCommitted();
    super.start();
  }

  /** TODO 1 (§5.3)`,
      ],
      [
        '    if (first >= 0) {\n',
        `    this.disk.write('commitIndex', Math.min(leaderCommit, prevLogIndex + entries.length));
    this.disk.flush();
    if (first >= 0) {\n`,
      ],
    ],
    breaks: 'survives-crash',
    lesson:
      'After a crash between the two flushes, the number is new and the log is old. Then the server applies entries that nobody committed.',
  },
  'answers first and saves later': {
    edit: [
      ['...entries.slice(first)];\n      this.saveLog();', '...entries.slice(first)];'],
      [
        '    this.reply(from, true, matchIndex);',
        '    this.reply(from, true, matchIndex);\n    if (first >= 0) this.saveLog();',
      ],
    ],
    breaks: 'every-order',
    lesson: 'The leader counts on your yes. After a crash in between, you have nothing.',
  },
  'takes writes without leading': {
    edit: [
      `    if (this.state !== 'leader') {
      this.send(from, { type: 'WriteReply', id, outcome: 'not leader', leaderId: this.leaderId });
      return;
    }
`,
      '',
    ],
    breaks: 'honest-answers',
    lesson:
      'Only the leader decides what comes next. What a follower adds by itself is gone with the next message.',
  },
  'sends its clients away when it steps down': {
    edit: [
      '  /** TODO 1 (§5.3)',
      `  override seeTerm(term: number): void {
    if (term > this.currentTerm) {
      for (const { client, id } of this.waiting.values()) {
        this.send(client, { type: 'WriteReply', id, outcome: 'not leader', leaderId: null });
      }
      this.waiting.clear();
    }
    super.seeTerm(term);
  }

  /** TODO 1 (§5.3)`,
    ],
    breaks: 'honest-answers',
    lesson:
      "It doesn't lead any more, but the command is in its log, and the next leader may commit it. Whoever hears 'not leader' writes it again.",
  },
  'says done before it is': {
    edit: [
      '    this.answerLater(from, id);',
      "    this.send(from, { type: 'WriteReply', id, outcome: 'done', leaderId: this.id });",
    ],
    breaks: 'honest-answers',
    keeps: ['figure-8', 'survives-crash', 'all-agree', 'famous-failures'],
    lesson: 'At this moment, the entry is on one machine. It may still be lost.',
  },
  'mixes up the numbers of two clients': {
    edit: [
      '    this.log = [...this.log, { term: this.currentTerm, command }];',
      '    if ([...this.waiting.values()].some((each) => each.id === id)) return;\n    this.log = [...this.log, { term: this.currentTerm, command }];',
    ],
    breaks: 'honest-answers',
    lesson:
      'Each client counts for itself. Only its name and its number together identify a write.',
  },
  'says done to a retry': {
    needs: 'a write that arrives twice',
    edit: [
      '    this.log = [...this.log, { term: this.currentTerm, command }];',
      `    if ([...this.waiting.values()].some((each) => each.client === from && each.id === id)) {
      this.send(from, { type: 'WriteReply', id, outcome: 'done', leaderId: this.id });
      return;
    }
    this.log = [...this.log, { term: this.currentTerm, command }];`,
    ],
    breaks: 'honest-answers',
    lesson:
      "A write that's in the log may still be lost. Its copy has to wait for the commit, too.",
  },
  'stops applying at an empty entry': {
    edit: [
      'while (this.lastApplied < this.commitIndex)',
      'while (this.lastApplied < this.commitIndex && this.log[this.lastApplied]?.command)',
    ],
    breaks: 'committed',
    lesson:
      "Other leaders may add an empty entry, even if yours doesn't. It's applied like any other.",
  },
  'takes a thousand entries, and confirms all': {
    needs: 'more than a thousand entries in one message',
    edit: ['...entries.slice(first)]', '...entries.slice(first, first + 1_000)]'],
    breaks: 'famous-failures',
    lesson:
      'A limit belongs to the sender. A follower that takes less has to confirm less, or its leader counts copies that no disk has.',
  },
  'sends clients away when it is busy': {
    needs: '33 writes that wait at the same time',
    edit: [
      "if (this.state !== 'leader') {\n      this.send(",
      "if (this.state !== 'leader' || this.waiting.size >= 32) {\n      this.send(",
    ],
    breaks: 'famous-failures',
    lesson:
      "'not leader' sends the client to another server, which sends it back. Turning clients away takes an answer of its own.",
  },
  'trusts a match from an earlier term': {
    edit: [
      ['  /** TODO 1 (§5.3)', '  matched = new Map<ProcessId, number>();\n\n  /** TODO 1 (§5.3)'],
      ['const fits = this', 'const fits = prevLogIndex <= (this.matched.get(from) ?? 0) || this'],
      [
        '    this.reply(from, true, matchIndex);',
        '    this.matched.set(from, matchIndex);\n    this.reply(from, true, matchIndex);',
      ],
    ],
    breaks: 'late-messages',
    lesson:
      'Between two of its terms, a leader may have lost entries. A match with its log only holds for one term.',
  },
  'gives up on a silent follower': {
    needs: 'a follower that is silent for more than 30 seconds',
    edit: [
      ['  /** TODO 1 (§5.3)', '  heardMs = new Map<ProcessId, number>();\n\n  /** TODO 1 (§5.3)'],
      [
        '  sendEntries(peer: ProcessId): void {',
        `  sendEntries(peer: ProcessId): void {
    if (!this.heardMs.has(peer)) this.heardMs.set(peer, this.now());
    if (this.now() - (this.heardMs.get(peer) ?? 0) > 30_000) return;`,
      ],
      [
        '    const known = this.matchIndex',
        '    this.heardMs.set(from, this.now());\n    const known = this.matchIndex',
      ],
    ],
    breaks: 'famous-failures',
    lesson:
      'A follower only speaks when it is asked. If it comes back and hears no heartbeat, it starts an election, and a working leader has to go.',
  },

  'steps down after two silent heartbeats': {
    edit: [
      [
        '  /** TODO 1 (§5.3)',
        '  lastAnswers = new Map<ProcessId, number>();\n\n  /** TODO 1 (§5.3)',
      ],
      [
        '    this.onHeartbeatTimeout();\n  }',
        '    this.lastAnswers = new Map(this.peers.map((peer) => [peer, this.now()]));\n    this.onHeartbeatTimeout();\n  }',
      ],
      [
        '    const known = this.matchIndex',
        '    this.lastAnswers.set(from, this.now());\n    const known = this.matchIndex',
      ],
      [
        "    this.setTimer('heartbeat', heartbeatMs);",
        `    const recent = [...this.lastAnswers.values()].filter((ms) => this.now() - ms < 2 * heartbeatMs);
    if (2 * (recent.length + 1) <= this.everyone.length) {
      this.state = 'follower';
      return this.resetElectionTimer();
    }
    this.setTimer('heartbeat', heartbeatMs);`,
      ],
    ],
    breaks: 'famous-failures',
    breaksNoOther: true,
    isUnsafe: false,
    lesson:
      'No follower would have given up on this leader yet. So two lost answers cost an election, and no write is done until that is over.',
  },

  // ── Work that waits for a timer ──────────────────────────────────────────────────────────────
  'adds a queued write after it has stepped down': {
    needs: 'a leader that is replaced while a write is in its queue',
    edit: [
      ...leaderQueuesWrites,
      [REFUSE_QUEUED_WRITE, ''],
      ['{ term: this.currentTerm, command }', '{ term, command }'],
    ],
    breaks: 'honest-answers',
    isUnsafe: true,
    lesson:
      "It led when the write arrived, but a new leader's entries may have come since. So look again when the write's turn comes.",
  },
  'leaves its queue behind when it steps down': {
    needs: 'a leader that is replaced while a write is in its queue',
    edit: [
      ...leaderQueuesWrites,
      ['  addWrites(): void {', "  addWrites(): void {\n    if (this.state !== 'leader') return;"],
    ],
    breaks: 'honest-answers',
    lesson:
      'Only the first write in a queue sets the timer. If the queue is never emptied, this server adds no write when it leads again.',
  },
  'only checks the term before it queues a request': {
    edit: [
      ...followerQueuesRequests,
      [
        '        if (this.requests.length === 0)',
        '        if (message.term < this.currentTerm) return this.reply(from, false, 0);\n        if (this.requests.length === 0)',
      ],
      ['request.term !== this.currentTerm || !fits', '!fits'],
    ],
    breaks: 'figure-8',
    lesson:
      "While a request waits, its follower may vote for another leader, or become one. Check the term when the request's turn comes.",
  },
  'holds an early request beyond its term': {
    needs: 'a request that overtakes another, just before its leader is replaced',
    edit: [...followerHoldsEarlyRequests, [DROP_OLD_REQUESTS, '']],
    breaks: 'figure-8',
    isUnsafe: true,
    lesson:
      "The next leader's entries can fill the gap, and the old request then replaces them. Drop what you hold when the term changes.",
  },
  'applies only every 200 ms': {
    edit: appliesAfter(200),
    breaks: 'committed',
    breaksNoOther: true,
    isUnsafe: false,
    lesson: "Nothing is lost, but a client only hears 'done' once its write is applied.",
  },

  // ── An election that people have brought along from exercise 06 ──────────────────────────────
  "doesn't save the vote that it grants": {
    needs: 'two candidates in one term',
    edit: ['request.candidateId;\n      this.persist();', 'request.candidateId;'],
    breaks: 'survives-crash',
    lesson:
      'Save a vote before you grant it. A server that forgets it in a restart can vote again, so one term can get two leaders, who put different entries at the same index.',
  },
  "doesn't save its vote for itself": {
    needs: 'two candidates in one term',
    edit: [
      'this.votedFor = this.id;\n    this.persist();',
      'this.persist();\n    this.votedFor = this.id;',
    ],
    breaks: 'survives-crash',
    lesson:
      'A candidate counts its own vote, so it has to save that like any other. Otherwise it can win a term, restart, and help a rival to win the same term.',
  },
  "doesn't read its vote when it starts": {
    needs: 'two candidates in one term',
    edit: [
      "votedFor = this.disk.read<TermAndVote>('termAndVote')?.votedFor ?? null;",
      'votedFor: ProcessId | null = null;',
    ],
    breaks: 'survives-crash',
    lesson:
      'A restart wipes all fields, so a saved vote only counts if the server reads it again, from the key that it wrote.',
  },
  "doesn't flush its term and its vote": {
    edit: ['{ currentTerm, votedFor });\n    this.disk.flush();', '{ currentTerm, votedFor });'],
    breaks: 'survives-crash',
    lesson:
      'Until you flush, a crash can wipe what you wrote. Saving the log flushes the vote, too, but a server may crash before it gets its next entry.',
  },
  "doesn't save a higher term": {
    edit: ['this.votedFor = null;\n    this.persist();', 'this.votedFor = null;'],
    breaks: 'survives-crash',
    lesson:
      'A follower can join a term without voting in it. If a restart takes it back, it follows a replaced leader again, which may overwrite what the follower has confirmed to the new one.',
  },
});
