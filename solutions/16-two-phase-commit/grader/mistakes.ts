import { mistakes } from '#harness';

const PREPARES =
  "if (this.states[tx] === undefined) this.save(tx, this.hasRoom ? 'prepared' : 'abort');";
const VOTES = "this.send(coordinator, { type: 'vote', tx, vote });";
const FINISHES = 'this.finish(tx, outcome);\n    this.save(tx, outcome);';
const ASKS = "this.send(coordinator, { type: 'inquiry', tx: timer });";
const ASKS_AGAIN = '\n    this.setTimer(timer, askMs);';
const PRESUMES = "if (outcome === undefined) this.decide(tx, 'abort');";
const SAVES = "this.disk.write('outcomes', this.outcomes);\n    this.disk.flush();";
const TELLS = "this.broadcast({ type: 'decision', tx, outcome });";
const HAS_ALL = 'yeses.size === this.everyone.length';

/** Moves in which both vote yes, and the decision is still on its way to the hotel. */
const ONLY_FLIGHT_COMMITS = [
  'agency begins T1',
  'agency → flight prepare',
  'flight → agency vote',
  'agency → hotel prepare',
  'hotel → agency vote',
  'agency → flight decision',
];

export default mistakes({
  'looks for room again when a prepare is repeated': {
    edit: [PREPARES, "this.save(tx, this.hasRoom ? 'prepared' : 'abort');"],
    breaks: 'vote',
    lesson: 'The coordinator may have counted the first vote already. A copy gets the same answer.',
  },
  'does not flush its vote': {
    classic: true,
    edit: [
      "this.disk.write('states', this.states);\n    this.disk.flush();",
      "this.disk.write('states', this.states);",
    ],
    breaks: 'vote',
    lesson: 'A yes promises to commit whatever happens, and a crash is something that happens.',
  },
  'does not remember a no': {
    edit: [
      [PREPARES, "if (this.states[tx] === undefined && this.hasRoom) this.save(tx, 'prepared');"],
      ["this.states[tx] === 'abort' ? 'no'", "(this.states[tx] ?? 'abort') === 'abort' ? 'no'"],
    ],
    breaks: 'vote',
    lesson:
      'If a copy of the prepare gets a yes, both votes are on their way, and either may count.',
  },
  'votes before it saves': {
    edit: [
      [
        PREPARES,
        "const isNew = this.states[tx] === undefined;\n    this.states[tx] ??= this.hasRoom ? 'prepared' : 'abort';",
      ],
      [VOTES, `${VOTES}\n    if (isNew) this.save(tx, this.states[tx]);`],
    ],
    breaks: 'crash-anywhere',
    lesson:
      'After a crash between the two lines, the coordinator has a promise that the participant never made.',
  },
  'saves its vote, and then that it is in doubt': {
    edit: [
      PREPARES,
      `if (this.disk.read(tx) !== undefined && this.states[tx] === undefined)
      return this.send(coordinator, { type: 'vote', tx, vote: 'yes' });
    if (this.states[tx] === undefined && this.hasRoom) {
      this.disk.write(tx, 'yes');
      this.disk.flush();
    }
    ${PREPARES}`,
    ],
    breaks: 'crash-anywhere',
    lesson:
      'After a crash between two flushes, it repeats its yes and never asks. Flush both records at once.',
  },
  // https://github.com/facebook/rocksdb/issues/4613
  'cleans up the records of prepared transactions, too': {
    edit: [
      FINISHES,
      'this.finish(tx, outcome);\n    this.states = {};\n    this.save(tx, outcome);',
    ],
    breaks: 'obey',
    lesson:
      'A prepare record has to stay until its own decision arrives. RocksDB could delete a log file that still held one.',
  },
  'commits only if it still has room': {
    edit: ['this.finish(tx, outcome);', "this.finish(tx, this.hasRoom ? outcome : 'abort');"],
    breaks: 'obey',
    lesson: 'The time to say no is the vote. After a yes, the room is reserved.',
  },
  'notes the outcome before it finishes': {
    classic: true,
    edit: [FINISHES, 'this.save(tx, outcome);\n    this.finish(tx, outcome);'],
    breaks: 'crash-anywhere',
    lesson:
      "After a crash in between, the disk says that it's done, and it isn't. Do the repeatable thing first, or do it again after a restart.",
  },
  // https://github.com/apache/incubator-seata/issues/2711
  'prepares a transaction that it has aborted already': {
    edit: [
      [
        'hasRoom = true;',
        "hasRoom = true;\n  votes = this.disk.read<Record<Tx, Vote>>('votes') ?? {};",
      ],
      [
        PREPARES,
        `this.votes[tx] ??= this.hasRoom ? 'yes' : 'no';
    this.disk.write('votes', this.votes);
    this.save(tx, this.states[tx] ?? (this.votes[tx] === 'yes' ? 'prepared' : 'abort'));`,
      ],
      ["this.states[tx] === 'abort' ? 'no' : 'yes'", 'this.votes[tx]'],
    ],
    breaks: 'all-finish',
    lesson:
      'An abort can overtake its prepare. The late prepare then takes locks that nothing releases. Seata calls this suspension.',
  },
  'aborts when the decision is late': {
    classic: true,
    edit: [ASKS + ASKS_AGAIN, "this.onDecision(timer, 'abort');"],
    breaks: 'expected-stall',
    bet: 'A participant has voted yes, and hears nothing. Let it abort after a timeout, so that its locks are free again. Which guarantee does that break?',
    lesson:
      'Silence looks the same whether the coordinator has committed or not. After a yes, a participant can only wait.',
    switch: {
      title: 'Await the decision',
      rank: 2,
      step: 3,
      flaw: 'After voting yes, the flight or the hotel aborts if the decision is late.',
      rule: 'After its yes, a participant can only ask and wait, because the others may have committed.',
      hint: 'Get both to vote yes, but let only one of them hear the decision.',
      win: [...ONLY_FLIGHT_COMMITS, 'hotel: T1 timeout'],
    },
  },
  'commits after ten inquiries without an answer': {
    edit: [
      ['hasRoom = true;', 'hasRoom = true;\n  tries: Record<Tx, number> = {};'],
      [
        ASKS,
        `this.tries[timer] = (this.tries[timer] ?? 0) + 1;
    if (this.tries[timer] > 10) return this.onDecision(timer, 'commit');
    ${ASKS}`,
      ],
    ],
    breaks: 'expected-stall',
    lesson: 'Most transactions commit, but another participant may have voted no on this one.',
  },
  'asks only once': {
    edit: [ASKS_AGAIN, ''],
    breaks: 'all-finish',
    lesson: 'The inquiry can get lost, and so can its answer.',
  },
  'goes on asking after the decision': {
    edit: [`${FINISHES}\n    this.cancelTimer(tx);`, FINISHES],
    breaks: 'all-finish',
    breaksNoOther: true,
    lesson:
      'Each finished transaction leaves a timer running, so the load on the coordinator grows with every trip.',
  },
  'does not ask after a restart': {
    classic: true,
    edit: ['for (const tx of inDoubt) this.setTimer(tx, askMs);', 'void inDoubt;'],
    breaks: 'all-finish',
    lesson: 'A crash takes the timers. The disk says which transactions are still in doubt.',
  },
  'commits with a majority': {
    edit: [HAS_ALL, 'yeses.size > this.everyone.length / 2'],
    breaks: 'unanimous',
    lesson:
      "Replicas have the same data, so a majority can speak for all. Participants don't: a flight and a car aren't a bed.",
  },
  'counts a repeated yes twice': {
    edit: ['yeses.add(from);', 'yeses.add(from + yeses.size);'],
    breaks: 'decide',
    lesson: 'Count voters, not messages.',
  },
  'has one set of votes for all transactions': {
    edit: ['this.yeses[tx] ??=', "this.yeses['all'] ??="],
    breaks: 'decide',
    lesson: 'Transactions overlap, and a yes to one says nothing about another.',
  },
  'takes silence for a yes': {
    edit: ["this.decide(timer, 'abort');", "this.decide(timer, 'commit');"],
    breaks: 'unanimous',
    lesson:
      'The message that got lost may have been a no. Before the decision, only abort is always safe.',
    switch: {
      title: 'Hear every yes',
      rank: 1,
      step: 6,
      flaw: 'The agency commits if a vote is late.',
      rule: 'A commit needs a yes from each participant, because a missing vote may be a no.',
      hint: "Fill the hotel before the trip begins, and don't let its answer reach the agency in time.",
      win: [
        'hotel is full',
        'agency begins T1',
        'agency → flight prepare',
        'flight → agency vote',
        'agency → hotel prepare',
        'agency: T1 timeout',
        'agency → flight decision',
      ],
    },
  },
  'waits for votes forever': {
    edit: ['this.setTimer(tx, voteMs);', ''],
    breaks: 'decide',
    breaksNoOther: true,
    lesson:
      'While one participant is down, the others hold their locks. The coordinator may give up, because it has promised nothing yet.',
  },
  'sends abort at its timeout, and goes on counting votes': {
    edit: [
      "this.decide(timer, 'abort');",
      "if (!this.outcomes[timer]) this.broadcast({ type: 'decision', tx: timer, outcome: 'abort' });",
    ],
    breaks: 'every-order',
    lesson: 'A vote that is late still arrives. Giving up is a decision, and needs a record.',
  },
  'hardly waits for votes': {
    edit: ['this.setTimer(tx, voteMs);', 'this.setTimer(tx, 10);'],
    breaks: 'commits',
    lesson: 'Aborting everything is perfectly atomic. A vote takes a round trip.',
  },
  'decides again when the last yes is late': {
    edit: [
      'if (this.outcomes[tx] !== undefined) return;',
      'if (this.outcomes[tx] === outcome) return;',
    ],
    breaks: 'atomicity',
    lesson: 'All have voted yes, but some have heard abort already. The first decision stands.',
  },
  'sends its decision before it saves it': {
    classic: true,
    edit: [`${SAVES}\n    ${TELLS}`, `${TELLS}\n    ${SAVES}`],
    breaks: 'crash-anywhere',
    bet: "Save time: send the decision first, and flush it while it's on its way. Which guarantee does that break?",
    lesson:
      'One participant hears commit. The coordinator crashes, finds no record, and tells the next one abort.',
  },
  'keeps its decisions in memory': {
    edit: [SAVES, ''],
    breaks: 'answer',
    lesson:
      "Without a record, the coordinator presumes abort. That's only right if every commit has a record.",
    switch: {
      title: 'Save the decision',
      rank: 3,
      step: 5,
      flaw: 'The agency forgets its decision in a restart.',
      rule: 'The agency flushes its decision to its disk before it sends it, so that whoever asks later hears the same.',
      hint: 'Let only the flight hear of the commit. The hotel asks again when its timer fires, so make the agency forget before that.',
      win: [
        ...ONLY_FLIGHT_COMMITS,
        'lose agency → hotel decision',
        'agency crashes',
        'agency restarts',
        'hotel: T1 timeout',
        'hotel → agency inquiry',
        'agency → hotel decision 2',
      ],
    },
  },
  // https://github.com/citusdata/citus/issues/1030
  'answers abort without deciding it': {
    classic: true,
    edit: [
      PRESUMES,
      "if (outcome === undefined) this.send(from, { type: 'decision', tx, outcome: 'abort' });",
    ],
    breaks: 'answer',
    lesson:
      "No record may also mean not yet. In Citus, recovery could roll back a prepared transaction whose commit record it couldn't see yet.",
  },
  'ignores inquiries about transactions that it has forgotten': {
    edit: [PRESUMES, 'if (outcome === undefined) return;'],
    breaks: 'answer',
    lesson:
      'A crash takes the votes and the timer. If the inquiry leads to no decision, nothing will.',
  },
  'presumes commit, without a record of the beginning': {
    edit: [
      ['this.setTimer(tx, voteMs);', 'this.setTimer(tx, voteMs);\n    this.yeses[tx] = new Set();'],
      [
        PRESUMES,
        "if (outcome === undefined) this.decide(tx, this.yeses[tx] ? 'abort' : 'commit');",
      ],
    ],
    breaks: 'answer',
    lesson:
      'After a crash, a transaction that was still waiting for votes has no record either. Presumed commit has to save one before it sends a prepare.',
  },
  'presumes commit, and records the beginning after its prepares': {
    edit: [
      [
        'this.setTimer(tx, voteMs);',
        'this.setTimer(tx, voteMs);\n    this.disk.write(tx, true);\n    this.disk.flush();',
      ],
      [
        PRESUMES,
        "if (outcome === undefined) this.decide(tx, this.disk.read(tx) ? 'abort' : 'commit');",
      ],
    ],
    breaks: 'crash-anywhere',
    lesson:
      'After a crash in between, a participant asks about a transaction without a record, and hears commit although another was never asked.',
  },
  'has room for a hundred decisions': {
    edit: [
      SAVES,
      `const [oldest = '', ...others] = Object.keys(this.outcomes);
    if (others.length >= 100) delete this.outcomes[oldest];
    ${SAVES}`,
    ],
    breaks: 'answer',
    lesson:
      'Any number of trips can pass before a participant asks. A commit stays until all have confirmed it.',
  },
  'forgets a decision after a week': {
    edit: [
      [`${TELLS}\n    this.cancelTimer(tx);`, `${TELLS}\n    this.setTimer(tx, 7 * 86_400_000);`],
      [
        "this.decide(timer, 'abort');",
        "if (this.outcomes[timer]) delete this.outcomes[timer];\n    else this.decide(timer, 'abort');",
      ],
    ],
    breaks: 'answer',
    lesson:
      'A participant can be away for longer than any limit, and is still in doubt when it returns.',
  },
  'stops asking after a day': {
    edit: [
      ['hasRoom = true;', 'hasRoom = true;\n  since: Record<Tx, number> = {};'],
      [
        ASKS,
        `this.since[timer] ??= this.now();
    if (this.now() - this.since[timer] > 86_400_000) return;
    ${ASKS}`,
      ],
    ],
    breaks: 'expected-stall',
    lesson: 'A repair can take a weekend. Ask less often if you like, but never stop.',
  },
  'flushes later, but answers a repeated prepare at once': {
    edit: [
      ['hasRoom = true;', 'hasRoom = true;\n  unsent: Tx[] = [];'],
      [
        PREPARES,
        `if (this.states[tx] === undefined) {
      this.states[tx] = this.hasRoom ? 'prepared' : 'abort';
      this.disk.write('states', this.states);
      if (this.unsent.push(tx) === 1) this.setTimer('batch', 5);
      return;
    }`,
      ],
      [
        ASKS,
        `if (timer === 'batch') {
      this.disk.flush();
      return this.unsent.splice(0).forEach((tx) => this.onPrepare(tx));
    }
    ${ASKS}`,
      ],
    ],
    breaks: 'crash-anywhere',
    lesson:
      "The copy finds a vote that isn't flushed yet. Its answer has to wait for that flush, too.",
  },
  'flushes later, but answers an inquiry at once': {
    edit: [
      ['  /** TODO 4', '  untold: Message[] = [];\n\n  /** TODO 4'],
      [
        `this.disk.flush();\n    ${TELLS}`,
        "if (this.untold.push({ type: 'decision', tx, outcome }) === 1) this.setTimer('batch', 5);",
      ],
      [
        "this.decide(timer, 'abort');",
        `if (timer !== 'batch') return this.decide(timer, 'abort');
    this.disk.flush();
    for (const decision of this.untold.splice(0)) this.broadcast(decision);`,
      ],
    ],
    breaks: 'crash-anywhere',
    lesson:
      'Until the flush, a crash can still turn the commit into an abort. So an answer has to wait for it like any other message.',
  },
  // https://github.com/apache/incubator-seata/issues/5404
  'saves later, and gives up on a transaction whose commit is still queued': {
    edit: [
      [
        '  /** TODO 4',
        '  queued: [Tx, Outcome][] = [];\n  ticks: Record<Tx, number> = {};\n\n  /** TODO 4',
      ],
      ['this.setTimer(tx, voteMs);', 'this.setTimer(tx, voteMs / 5);'],
      [
        "this.decide(timer, 'abort');",
        `if (timer === 'batch') return this.queued.splice(0).forEach((each) => this.store(...each));
    this.ticks[timer] = (this.ticks[timer] ?? 0) + 1;
    if (this.ticks[timer] < 5) this.setTimer(timer, voteMs / 5);
    else if (this.outcomes[timer] === undefined) this.enqueue(timer, 'abort');`,
      ],
      [
        'if (this.outcomes[tx] !== undefined) return;',
        `if (this.outcomes[tx] !== undefined || this.queued.some(([each]) => each === tx)) return;
    this.enqueue(tx, outcome);
  }

  private enqueue(tx: Tx, outcome: Outcome): void {
    if (this.queued.push([tx, outcome]) === 1) this.setTimer('batch', 3);
  }

  private store(tx: Tx, outcome: Outcome): void {`,
      ],
    ],
    breaks: 'answer',
    lesson:
      "A decision stands from the moment when it's made, so a timeout has to look at the queue as well as the disk. In Seata, the check for timeouts could race with a commit.",
  },
  'has one timer for all votes, and restarts it for each trip': {
    edit: [
      ['  /** TODO 4', '  begun: Tx[] = [];\n\n  /** TODO 4'],
      ['this.setTimer(tx, voteMs);', "this.begun.push(tx);\n    this.setTimer('votes', voteMs);"],
      [
        "this.decide(timer, 'abort');",
        "for (const tx of this.begun.splice(0)) this.decide(tx, 'abort');",
      ],
    ],
    breaks: 'decide',
    lesson:
      'While new trips keep coming, that timer never runs out. Each transaction needs a deadline of its own.',
  },
  'waits for its timer after a no': {
    edit: ["if (vote === 'no') return this.decide(tx, 'abort');", "if (vote === 'no') return;"],
    breaks: 'decide',
    breaksNoOther: true,
    isUnsafe: false,
    lesson: 'One no settles the outcome, and the others hold their locks until they hear of it.',
  },
});
