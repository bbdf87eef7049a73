import { alsoRight } from '#harness';

const BALLOT =
  'export interface Ballot {\n  readonly round: number;\n  readonly proposer: ProcessId;\n}';
const COMPARE =
  'if (a.round !== b.round) return a.round - b.round;\n  if (a.proposer === b.proposer) return 0;\n  return a.proposer < b.proposer ? -1 : 1;';

/** Acceptors reject a ballot below their promise, and answer a repeated request again. */
export const REJECTIONS = ['<=', '<'].map(
  (sign) =>
    [
      `if (compare(ballot, this.promised) ${sign} 0) return;`,
      "if (compare(ballot, this.promised) < 0) return this.send(from, { type: 'reject', ballot, promised: this.promised });",
    ] as const,
);

/** A known mistake begins with these edits. */
export const pausesAfterARejection = [
  ...REJECTIONS,
  [
    'return; // a request, for acceptors',
    `if (message.type !== 'reject' || compare(message.ballot, this.ballot) !== 0) return;
        if (this.phase !== 'prepare' && this.phase !== 'accept') return;
        this.ballot = message.promised;
        this.enter('idle');
        this.setTimer('retry', 10 + 30 * this.random());`,
  ],
] as const;

/** A known mistake begins with these edits, too. Acceptors and proposers both put off their part of phase 2 for 3 ms. */
export const defersPhase2 = [
  [
    'return this.onAccept(message.ballot, message.value, from);',
    "if (this.queue.push([message, from]) === 1) this.setTimer('batch', 3);\n        return;",
  ],
  [
    '  /** TODO 1:',
    `  queue: (readonly [Proposal, ProcessId])[] = [];

  override timeout(_timer: string): void {
    for (const [{ ballot, value }, from] of this.queue.splice(0)) this.onAccept(ballot, value, from);
  }

  /** TODO 1:`,
  ],
  [
    "this.broadcast({ type: 'accept', ballot: this.ballot, value: this.highest.value });",
    "this.setTimer('propose', 3);",
  ],
  [
    'override timeout(): void {',
    `override timeout(timer: string): void {
    if (timer === 'propose') {
      if (this.phase !== 'accept') return;
      this.broadcast({ type: 'accept', ballot: this.ballot, value: this.highest.value });
      return;
    }`,
  ],
] as const;

/** A known mistake begins with this edit, too. An acceptor's votes wait for a flush that they share. */
export const SHARES_A_FLUSH = [
  "this.save();\n    this.send(from, { type: 'accepted', ballot, value });\n  }",
  `this.disk.write('promised', this.promised);
    this.disk.write('accepted', this.accepted);
    if (this.votes.push([from, { type: 'accepted', ballot, value }]) === 1) this.setTimer('flush', 5);
  }

  votes: (readonly [ProcessId, Message])[] = [];

  override timeout(_timer: string): void {
    this.disk.flush();
    for (const [to, vote] of this.votes.splice(0)) this.send(to, vote);
  }`,
] as const;

export default alsoRight(
  {
    'has whole numbers for ballots, and asks only the acceptors that promised': [
      [BALLOT, 'export type Ballot = number;'],
      ["{ round: 0, proposer: '' };", '0;'],
      [
        '{ round: above.round + 1, proposer }',
        'above - (above % 10) + 10 + Number(proposer.at(-1))',
      ],
      [COMPARE, 'return a - b;'],
      [
        "this.enter('accept');\n    this.broadcast({ type: 'accept', ballot: this.ballot, value: this.highest.value });",
        `const promised = this.everyone.filter((id) => this.voices.has(id));
    this.enter('accept');
    for (const id of promised) {
      this.send(id, { type: 'accept', ballot: this.ballot, value: this.highest.value });
    }`,
      ],
    ],

    'says no, and jumps above the ballot in its way': [
      ...pausesAfterARejection,
      ['10 + 30 * this.random()', 'this.random() * 150'],
    ],

    'follows the paper to the letter, and waits by its name': [
      // Accepting doesn't raise the promise. So the acceptor remembers the highest proposal, not the latest.
      [
        'this.promised = ballot;\n    this.accepted = { ballot, value };',
        'if (compare(ballot, this.accepted.ballot) > 0) this.accepted = { ballot, value };',
      ],
      [
        "this.disk.read<Proposal>('accepted');",
        "this.disk.read<Proposal>('accepted') ?? { ballot: lowest, value: null };",
      ],
      ['Math.round(retryMs * (1 + this.random()))', '130 + 70 * Number(this.id.slice(1))'],
    ],

    'notes what it thinks, flushes twice, and begins after a short wait': [
      [
        "this.disk.write('accepted', this.accepted);",
        "this.disk.flush();\n    this.disk.write('accepted', this.accepted);",
      ],
      [
        'this.wanted = value;\n    this.prepare();',
        "this.wanted = value;\n    this.note('here I am');\n    this.setTimer('retry', this.random() * 50);",
      ],
      [
        'override timeout(): void {',
        "override timeout(): void {\n    this.note('not there yet', { learned: false });",
      ],
    ],
  },
  {
    'tells everybody what it accepts, and learns from any ballot': [
      [
        "receive(message: Message, from: ProcessId): void {\n    switch (message.type) {\n      case 'prepare':",
        "readonly askers = new Set<ProcessId>();\n\n  receive(message: Message, from: ProcessId): void {\n    this.askers.add(from);\n    switch (message.type) {\n      case 'prepare':",
      ],
      [
        "this.send(from, { type: 'accepted', ballot, value });",
        "for (const id of this.askers) this.send(id, { type: 'accepted', ballot, value });",
      ],
      [
        'voices = new Set<ProcessId>();',
        'voices = new Set<ProcessId>();\n  votes = new Set<string>();',
      ],
      [
        "if (this.phase !== 'accept' || compare(ballot, this.ballot) !== 0) return;\n    this.voices.add(from);\n    if (this.voices.size < majority(this.everyone.length)) return;\n    this.enter('learned');",
        `if (this.phase === 'learned') return;
    const name = JSON.stringify(ballot);
    this.votes.add(name + from);
    const all = this.everyone.filter((id) => this.votes.has(name + id));
    if (all.length < majority(this.everyone.length)) return;
    this.enter('learned');`,
      ],
      // Of two ballots in the same round, the last name is the lower one.
      ['return a.proposer < b.proposer ? -1 : 1;', 'return a.proposer < b.proposer ? 1 : -1;'],
    ],

    'ignores an accept that arrives twice': [
      [
        'this.promised = ballot;\n    this.accepted = { ballot, value };',
        'if (this.accepted !== undefined && compare(ballot, this.accepted.ballot) === 0) return;\n    this.promised = ballot;\n    this.accepted = { ballot, value };',
      ],
    ],

    'skips phase 2 if a majority reports the same ballot, and goes on after a restart': [
      [
        'voices = new Set<ProcessId>();',
        'voices = new Set<ProcessId>();\n  reported: Ballot[] = [];',
      ],
      ["this.enter('prepare');", "this.enter('prepare');\n    this.reported = [];"],
      [
        'this.voices.add(from);\n    if (accepted',
        'if (accepted !== undefined && !this.voices.has(from)) this.reported.push(accepted.ballot);\n    this.voices.add(from);\n    if (accepted',
      ],
      [
        "this.enter('accept');",
        `const same = this.reported.filter((each) => compare(each, this.highest.ballot) === 0);
    if (same.length >= majority(this.everyone.length)) {
      this.cancelTimer('retry');
      this.enter('learned');
      return this.learn(this.highest.value);
    }
    this.enter('accept');`,
      ],
      ['this.wanted = value;', "this.wanted = value;\n    this.disk.write('client', { value });"],
      [
        '/** A client asks for a value',
        `override start(): void {
    const client = this.disk.read<{ value: Value }>('client');
    if (client !== undefined) this.propose(client.value);
  }

  /** A client asks for a value`,
      ],
    ],
  },
  {
    'sometimes tries again before any answer can arrive': [
      '1 + this.random()',
      '1 - this.random()',
    ],
  },
  {
    'answers an accept again, even below its promise': [
      [
        'if (compare(ballot, this.promised) < 0) return;',
        "if (this.accepted !== undefined && compare(ballot, this.accepted.ballot) === 0) {\n      return this.send(from, { type: 'accepted', ballot, value });\n    }\n    if (compare(ballot, this.promised) < 0) return;",
      ],
    ],

    'waits longer and longer, up to ten seconds': [
      'Math.round(retryMs * (1 + this.random()))',
      'Math.min(10_000, retryMs * (1 + this.random()) + 10 * this.ballot.round)',
    ],

    'remembers the highest proposal of all its ballots': [
      ['    this.highest = { ballot: lowest, value: this.wanted };\n', ''],
      ['this.wanted = value;', 'this.highest = { ballot: lowest, value };'],
    ],
  },
  {
    // Tencent/phxpaxos, src/algorithm/proposer.cpp.
    'repeats its request until it is rejected, as PhxPaxos does': [
      ...REJECTIONS,
      [
        'return; // a request, for acceptors',
        "if (message.type === 'reject' && compare(message.promised, this.rival) > 0) this.rival = message.promised;",
      ],
      ['wanted: Value = null;', 'wanted: Value = null;\n  rival = lowest;'],
      [
        'override timeout(): void {',
        `override timeout(): void {
    if (compare(this.rival, this.ballot) > 0) this.ballot = this.rival;
    else {
      const { ballot, highest } = this;
      if (this.phase === 'prepare') this.broadcast({ type: 'prepare', ballot });
      else this.broadcast({ type: 'accept', ballot, value: highest.value });
      return this.setTimer('retry', retryMs + retryMs * this.random());
    }`,
      ],
    ],
  },
  {
    'retries much sooner after a rejection than after a silence, as PhxPaxos does':
      pausesAfterARejection,
  },
  {
    'skips phase 1 in the lowest ballot': [
      "    this.broadcast({ type: 'prepare', ballot: this.ballot });",
      `    if (this.id === 'p1' && this.ballot.round === 1) {
      this.enter('accept');
      this.broadcast({ type: 'accept', ballot: this.ballot, value: this.wanted });
    } else {
      this.broadcast({ type: 'prepare', ballot: this.ballot });
    }`,
    ],
  },
  { 'leaves phase 2 to short timers, and votes in batches': defersPhase2 },
  { 'shares a flush among its votes': SHARES_A_FLUSH },
  {
    'asks a majority first, and the others if that stays silent': [
      [
        "    this.broadcast({ type: 'prepare', ballot: this.ballot });",
        "    this.ask(this.everyone.slice(0, majority(this.everyone.length)));\n    this.setTimer('others', 70);",
      ],
      [
        '  override timeout(): void {',
        `  ask(acceptors: readonly ProcessId[]): void {
    if (this.phase !== 'prepare') return;
    for (const id of acceptors) this.send(id, { type: 'prepare', ballot: this.ballot });
  }

  override timeout(timer: string): void {
    if (timer === 'others') return this.ask(this.everyone.slice(majority(this.everyone.length)));`,
      ],
    ],
  },
);
