import { alsoRight } from '#harness';

/** A known mistake begins with these edits. Each message waits for up to 3 ms, and leaves with all others of that time. */
export const holdsMessagesBack = [
  [
    '  /** Called when a timer runs out. */',
    `  outbox: (readonly [ProcessId, Message])[] = [];

  protected override send(to: ProcessId, message: Message): void {
    if (this.outbox.push([to, message]) === 1) this.setTimer('ready', 3);
  }
`,
  ],
  [
    "      case 'election':",
    `      case 'ready':
        for (const [to, message] of this.outbox.splice(0)) super.send(to, message);
        return;
      case 'election':`,
  ],
] as const;

export default alsoRight(
  {
    'asks for pre-votes again after 40 ms': [
      [
        `    this.preVotes = new Set([this.id]);
    this.resetElectionTimer();
`,
        `    this.preVotes = new Set([this.id]);
    this.resetElectionTimer();
    this.setTimer('repeat', 40);
    this.sendPreVotes();
  }

  sendPreVotes(): void {
`,
      ],
      [
        `      case 'check-quorum':`,
        `      case 'repeat':
        return this.state === 'pre-candidate' ? this.sendPreVotes() : undefined;
      case 'check-quorum':`,
      ],
    ],

    'also says yes for its own term, if its vote is free there': [
      `      nextTerm > this.currentTerm && this.isUpToDate(request) && !this.isLeaderAlive();`,
      `      (nextTerm > this.currentTerm ||
        (nextTerm === this.currentTerm && [null, from].includes(this.votedFor))) &&
      this.isUpToDate(request) &&
      !this.isLeaderAlive();`,
    ],

    'stays silent while it has a leader': [
      'const { nextTerm } = request;',
      'const { nextTerm } = request;\n    if (this.isLeaderAlive() && nextTerm > this.currentTerm) return;',
    ],

    'counts pre-votes by term': [
      ['preVotes = new Set<ProcessId>();', 'preVotes = new Map<number, readonly ProcessId[]>();'],
      [
        'this.preVotes = new Set([this.id]);',
        'this.preVotes = new Map([[this.currentTerm + 1, [this.id]]]);',
      ],
      [
        `if (this.state !== 'pre-candidate' || nextTerm !== this.currentTerm + 1 || !voteGranted) return;
    this.preVotes.add(from);
    if (2 * this.preVotes.size > this.everyone.length) this.campaign();`,
        `const willing = this.preVotes.get(nextTerm) ?? [];
    if (this.state !== 'pre-candidate' || !voteGranted || willing.includes(from)) return;
    this.preVotes.set(nextTerm, [...willing, from]);
    if (nextTerm !== this.currentTerm + 1) return;
    if (willing.length + 1 > this.everyone.length / 2) this.campaign();`,
      ],
    ],

    'checks its quorum twice as often, and steps down the second time': [
      ['answered = new Set<ProcessId>();', 'answered = new Set<ProcessId>();\n  failures = 0;'],
      [
        `    this.answered = new Set([this.id]);
    this.setTimer('check-quorum', this.settings.electionTimeoutMs.max);`,
        `    this.failures = 0;
    this.checkLater();
  }

  checkLater(): void {
    this.answered = new Set([this.id]);
    this.setTimer('check-quorum', this.settings.electionTimeoutMs.max / 2);`,
      ],
      [
        'if (2 * this.answered.size > this.everyone.length) return this.watchQuorum();',
        `if (2 * this.answered.size > this.everyone.length) return this.watchQuorum();
    this.failures += 1;
    if (this.failures < 2) return this.checkLater();`,
      ],
    ],

    'uses a timer instead of the clock': [
      ['  leaderHeardAt: number | undefined = undefined;', '  isCalm = false;'],
      [
        `    if (this.leaderHeardAt === undefined) return false;
    return this.now() - this.leaderHeardAt < this.settings.electionTimeoutMs.min;`,
        '    return this.isCalm;',
      ],
      [
        `    this.votedFor = this.id;
    this.leaderHeardAt = undefined;`,
        `    this.votedFor = this.id;
    this.isCalm = false;`,
      ],
      [
        `    this.votedFor = null;
    this.leaderHeardAt = undefined;`,
        `    this.votedFor = null;
    this.isCalm = false;`,
      ],
      [
        'this.leaderHeardAt = this.now();',
        `this.isCalm = true;
      this.setTimer('calm', this.settings.electionTimeoutMs.min - 1);`,
      ],
      [
        `      case 'check-quorum':`,
        `      case 'calm':
        this.isCalm = false;
        return;
      case 'check-quorum':`,
      ],
    ],
  },
  {
    'checks its quorum before each heartbeat': [
      ['answered = new Set<ProcessId>();', 'answered = new Map<ProcessId, number>();'],
      [
        `    this.answered = new Set([this.id]);
    this.setTimer('check-quorum', this.settings.electionTimeoutMs.max);`,
        '    this.answered = new Map(this.peers.map((peer) => [peer, this.now()]));',
      ],
      ['this.answered.add(from);', 'this.answered.set(from, this.now());'],
      [
        `    if (this.state !== 'leader') return;
    if (2 * this.answered.size > this.everyone.length) return this.watchQuorum();
`,
        `    const since = this.now() - this.settings.electionTimeoutMs.max;
    const heard = [...this.answered.values()].filter((at) => at >= since);
    if (2 * (heard.length + 1) > this.everyone.length) return;
`,
      ],
      [
        "    if (this.state === 'leader') this.sendHeartbeats();",
        `    if (this.state === 'leader' && this.settings.checkQuorum) this.checkQuorum();
    if (this.state === 'leader') this.sendHeartbeats();`,
      ],
    ],
  },
  { 'holds its messages back, and sends them in batches': holdsMessagesBack },
  {
    'queues messages, and deals with them before any timer or call': [
      [
        '  receive(message: Message, from: ProcessId): void {',
        `  receive(message: Message, from: ProcessId): void {
    if (this.inbox.push([message, from]) === 1) this.setTimer('inbox', 5);
  }

  inbox: (readonly [Message, ProcessId])[] = [];
  isWaitOver = false;

  emptyInbox(): void {
    if (this.inbox.length > 0) this.cancelTimer('inbox');
    for (const [message, from] of this.inbox.splice(0)) this.handle(message, from);
  }

  handle(message: Message, from: ProcessId): void {`,
      ],
      [
        '    switch (timer) {',
        `    this.isWaitOver = timer === 'election';
    this.emptyInbox();
    if (timer === 'election' && (!this.isWaitOver || this.state === 'leader')) return;
    switch (timer) {`,
      ],
      [
        '  resetElectionTimer(): void {',
        '  resetElectionTimer(): void {\n    this.isWaitOver = false;',
      ],
      [
        '  transferTo(successor: ProcessId): void {',
        '  transferTo(successor: ProcessId): void {\n    this.emptyInbox();',
      ],
    ],
  },
);
