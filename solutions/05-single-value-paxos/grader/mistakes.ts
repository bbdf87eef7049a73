import { mistakes } from '#harness';
import { defersPhase2, pausesAfterARejection, REJECTIONS, SHARES_A_FLUSH } from './also-right.ts';

/** Acceptors reject with their promise, and the proposer keeps the highest one in `rival`. */
const hearsOfRivals: readonly [string, string][] = [
  [
    'if (compare(ballot, this.promised) <= 0) return;',
    "if (compare(ballot, this.promised) <= 0) return this.send(from, { type: 'reject', ballot: this.promised });",
  ],
  [
    'export type Message =',
    "export type Message =\n  | { readonly type: 'reject'; readonly ballot: Ballot }",
  ],
  [
    'return; // a request, for acceptors',
    'if (compare(message.ballot, this.rival) > 0) this.rival = message.ballot;',
  ],
  ['wanted: Value = null;', 'wanted: Value = null;\n  rival = lowest;'],
];

export default mistakes({
  // ── Phase 1b: promises ───────────────────────────────────────────────────────────────────────
  'promises whatever is asked': {
    edit: ['if (compare(ballot, this.promised) <= 0) return;', ''],
    breaks: 'promise',
    lesson:
      'A promise means that lower ballots are over. If an acceptor breaks it, two proposers can both get their values accepted.',
  },
  'sends its promise to all acceptors': {
    edit: [
      "this.send(from, { type: 'promise', ballot, accepted: this.accepted });",
      "this.broadcast({ type: 'promise', ballot, accepted: this.accepted });",
    ],
    breaks: 'promise',
    lesson: "`broadcast` only reaches acceptors. The proposer that asked isn't one of them.",
  },
  'replies with its old promise': {
    edit: [
      "this.promised = ballot;\n    this.save();\n    this.send(from, { type: 'promise', ballot,",
      "const ballotBefore = this.promised;\n    this.promised = ballot;\n    this.save();\n    this.send(from, { type: 'promise', ballot: ballotBefore,",
    ],
    breaks: 'promise',
    lesson:
      'A promise names the ballot that the proposer asked for. Otherwise the proposer ignores it.',
  },
  'reports nothing that it accepted': {
    edit: ['accepted: this.accepted }', 'accepted: undefined }'],
    breaks: 'accept',
    lesson:
      "Promises carry the past to the proposer. Without it, every proposer thinks that it's the first.",
  },
  'reports an empty proposal if it accepted nothing': {
    edit: [
      'accepted: this.accepted }',
      'accepted: { ballot: this.accepted?.ballot, value: this.accepted?.value } as Proposal }',
    ],
    breaks: 'promise',
    lesson:
      "`?.` turns a missing proposal into one whose parts are missing. The proposer can't compare that with anything, so leave `accepted` undefined.",
  },
  'reports what it accepted with the new ballot': {
    edit: [
      'accepted: this.accepted }',
      'accepted: this.accepted && { ...this.accepted, ballot } }',
    ],
    breaks: 'kept-promises',
    lesson:
      'Report the ballot in which you accepted the value. With a newer ballot, an old value beats one that may be chosen.',
  },

  // ── Phase 2b: acceptances ────────────────────────────────────────────────────────────────────
  'accepts below its promise': {
    edit: ['if (compare(ballot, this.promised) < 0) return;', ''],
    breaks: 'accept',
    lesson:
      'You promised to ignore lower ballots. Another proposer relied on that when it picked its value.',
    switch: {
      title: 'Keep your promise',
      rank: 3,
      step: 2,
      flaw: 'An acceptor votes in a ballot that it has promised to ignore.',
      rule: "An acceptor refuses ballots below the one that it has promised, because that ballot's proposer trusts that no older vote will be added.",
      hint: 'Leave the requests to accept pizza waiting until p2 has two promises of its own.',
      opening: {
        position: 'p1 has collected its promises, and is asking the acceptors to vote for pizza.',
        moves: [
          "p1 wants 'pizza'",
          'p1 → a1 prepare',
          'a1 → p1 promise',
          'p1 → a2 prepare',
          'a2 → p1 promise',
          'p1 → a3 prepare',
          'a3 → p1 promise',
        ],
      },
      win: [
        "p2 wants 'sushi'",
        'p2 → a1 prepare',
        'a1 → p2 promise',
        'p2 → a2 prepare',
        'a2 → p2 promise',
        'p1 → a1 accept',
        'a1 → p1 accepted',
        'p1 → a2 accept',
        'a2 → p1 accepted',
        'Run 100 ms',
      ],
    },
  },
  'accepts only above its promise': {
    edit: ['compare(ballot, this.promised) < 0', 'compare(ballot, this.promised) <= 0'],
    breaks: 'accept',
    lesson:
      'The ballot that you promised is the one that will ask you to accept. If you refuse it, nothing is ever accepted.',
  },
  'accepts only what it has promised': {
    edit: ['compare(ballot, this.promised) < 0', 'compare(ballot, this.promised) !== 0'],
    breaks: 'accept',
    breaksNoOther: true,
    isUnsafe: false,
    lesson: "The prepare request may have been lost. There's no reason to refuse a higher ballot.",
  },
  'accepts again whatever it has accepted before': {
    edit: [
      [
        "accepted = this.disk.read<Proposal>('accepted');",
        "accepted = this.disk.read<Proposal>('accepted');\n  known: Ballot[] = [];",
      ],
      [
        'if (compare(ballot, this.promised) < 0) return;',
        'const isKnown = this.known.some((each) => compare(each, ballot) === 0);\n    if (compare(ballot, this.promised) < 0 && !isKnown) return;\n    this.known.push(ballot);',
      ],
    ],
    breaks: 'accept',
    lesson:
      'You may answer a repeated message again, but only answer. It must not bring back a value that you have replaced since.',
  },
  'does not raise its promise when it accepts': {
    classic: true,
    edit: ['this.promised = ballot;\n    this.accepted = {', 'this.accepted = {'],
    breaks: 'late-accept',
    lesson:
      'An acceptor can accept a ballot that it never promised. So accepting has to raise the promise, too. Otherwise a late request from a lower ballot replaces the newer value.',
  },

  // ── Restarts ─────────────────────────────────────────────────────────────────────────────────
  'keeps its state in fields only': {
    edit: [
      ["this.disk.read<Ballot>('promised') ?? lowest", 'lowest'],
      ["this.disk.read<Proposal>('accepted')", '(undefined as Proposal | undefined)'],
    ],
    breaks: 'restart',
    lesson: 'A restart wipes all fields, so the acceptor votes again as if it had never voted.',
  },
  'persists its promise, not what it accepted': {
    edit: ["this.disk.write('accepted', this.accepted);", ''],
    breaks: 'restart',
    lesson:
      'Both have to survive. The promise keeps lower ballots out, and the accepted value tells higher ones what may be chosen.',
  },
  'writes its next promise over what it accepted': {
    edit: [
      ["this.disk.read<Ballot>('promised') ??", "this.disk.read<Acceptor>('state')?.promised ??"],
      ["this.disk.read<Proposal>('accepted')", "this.disk.read<Acceptor>('state')?.accepted"],
      [
        "this.save();\n    this.send(from, { type: 'promise'",
        "this.disk.write('state', { promised: ballot });\n    this.disk.flush();\n    this.send(from, { type: 'promise'",
      ],
      [
        "this.disk.write('promised', this.promised);\n    this.disk.write('accepted', this.accepted);",
        "this.disk.write('state', { promised: this.promised, accepted: this.accepted });",
      ],
    ],
    breaks: 'restart',
    lesson:
      'A disk keeps one value for each key. If you write half a record, the other half is gone.',
  },
  'does not flush': {
    edit: [
      "this.disk.write('accepted', this.accepted);\n    this.disk.flush();",
      "this.disk.write('accepted', this.accepted);",
    ],
    breaks: 'restart',
    lesson: "A crash may wipe what you wrote but didn't flush.",
    switch: {
      title: 'Remember your vote',
      rank: 2,
      step: 2,
      flaw: 'An acceptor forgets its vote and its promise in a restart.',
      rule: 'An acceptor flushes its vote to its disk before it answers, because later proposers have to hear of that vote.',
      hint: 'Get pizza learned first. p2 will only propose sushi if the two acceptors that it hears from have no vote to report.',
      win: [
        "p1 wants 'pizza'",
        'Run 100 ms',
        'a1 crashes',
        'a1 restarts',
        'a2 crashes',
        'a2 restarts',
        "p2 wants 'sushi'",
        'Run 100 ms',
      ],
    },
  },
  'takes its promise off the disk when it restarts': {
    edit: [
      "accepted = this.disk.read<Proposal>('accepted');",
      "accepted = this.disk.read<Proposal>('accepted');\n\n  override start(): void {\n    this.disk.write('promised', undefined);\n    this.disk.flush();\n  }",
    ],
    breaks: 'restart',
    lesson: 'It may crash again before it writes anything. Then its disk is empty.',
  },
  'saves what it accepted as text, with a | between the parts': {
    edit: [
      ["accepted = this.disk.read<Proposal>('accepted');", 'accepted = this.load();'],
      [
        "this.disk.write('accepted', this.accepted);",
        "const { ballot, value = null } = this.accepted ?? {};\n    if (ballot) this.disk.write('accepted', [ballot.round, ballot.proposer, JSON.stringify(value)].join('|'));",
      ],
      [
        '  save(): void {',
        "  load(): Proposal | undefined {\n    const [round, proposer = '', value = ''] = (this.disk.read<string>('accepted') ?? '').split('|');\n    try {\n      return { ballot: { round: Number(round), proposer }, value: JSON.parse(value) };\n    } catch {\n      return undefined;\n    }\n  }\n\n  save(): void {",
      ],
    ],
    breaks: 'restart',
    lesson:
      'A value may contain any character, and your separator is one. Write an object instead.',
  },
  'keeps a journal, with a ; between the records': {
    edit: [
      ["accepted = this.disk.read<Proposal>('accepted');", 'accepted = this.load();'],
      [
        "this.disk.write('accepted', this.accepted);",
        "if (this.accepted) this.disk.append('votes', ';' + JSON.stringify(this.accepted) + ';');",
      ],
      [
        '  save(): void {',
        "  load(): Proposal | undefined {\n    for (const record of (this.disk.read<string>('votes') ?? '').split(';').reverse()) {\n      try {\n        return JSON.parse(record);\n      } catch {\n        // torn by a crash\n      }\n    }\n    return undefined;\n  }\n\n  save(): void {",
      ],
    ],
    breaks: 'restart',
    lesson:
      'JSON leaves a ; in a value as it is. It escapes line breaks, so those can separate records.',
  },
  'promises first, persists later': {
    needs: 'a crash between two lines of code',
    edit: [
      "this.save();\n    this.send(from, { type: 'promise', ballot, accepted: this.accepted });",
      "this.send(from, { type: 'promise', ballot, accepted: this.accepted });\n    this.save();",
    ],
    breaks: 'restart',
    lesson:
      "There can be a crash between the two lines, and you can't take back a message. Flush first.",
  },

  'flushes the accepted ballot and its value one by one': {
    needs: 'a crash between two lines of code',
    edit: [
      ["accepted = this.disk.read<Proposal>('accepted');", 'accepted = this.load();'],
      [
        "this.disk.write('accepted', this.accepted);",
        "this.disk.write('ballot', this.accepted?.ballot);\n    this.disk.flush();\n    this.disk.write('value', this.accepted?.value);",
      ],
      [
        '  save(): void {',
        "  load(): Proposal | undefined {\n    const ballot = this.disk.read<Ballot>('ballot');\n    const value = this.disk.read<Value>('value');\n    return ballot && value !== undefined ? { ballot, value } : undefined;\n  }\n\n  save(): void {",
      ],
    ],
    breaks: 'restart',
    lesson:
      'A crash in between leaves the new ballot with the old value, a pair that was never proposed. Write both as one record.',
  },
  'replaces what it accepted in two steps': {
    needs: 'a crash between two lines of code',
    edit: [
      [
        "accepted = this.disk.read<Proposal>('accepted');",
        "accepted = this.disk.read('value') === undefined ? undefined : ({ ballot: this.disk.read('of'), value: this.disk.read('value') } as Proposal);",
      ],
      [
        "this.disk.write('accepted', this.accepted);",
        "this.disk.write('of', this.accepted?.ballot);\n    this.disk.flush();\n    this.disk.write('value', this.accepted?.value);",
      ],
    ],
    breaks: 'restart',
    lesson:
      'After a crash between the two flushes, the old value is on disk with the new ballot. Flush what belongs together in one go.',
  },

  // ── Phase 1a: ballots ────────────────────────────────────────────────────────────────────────
  'has ballots without names, and promises the same one twice': {
    edit: [
      [
        'return { round: above.round + 1, proposer };',
        "return { round: above.round + 1, proposer: 'p' };",
      ],
      ['compare(ballot, this.promised) <= 0', 'compare(ballot, this.promised) < 0'],
    ],
    breaks: 'ballots',
    lesson:
      'Two proposers use the same ballot for different values. Put their names into the ballots to keep them apart.',
  },
  'compares rounds as text': {
    edit: [
      'if (a.round !== b.round) return a.round - b.round;',
      'if (a.round !== b.round) return String(a.round) < String(b.round) ? -1 : 1;',
    ],
    breaks: 'ballots',
    lesson: "As text, 10 comes before 9. So a proposer's tenth ballot is below its ninth.",
  },
  'forgets its ballots in a restart': {
    edit: ["ballot = this.disk.read<Ballot>('ballot') ?? lowest;", 'ballot = lowest;'],
    breaks: 'ballots',
    bet: "Don't save the proposer's ballot to disk any more. A restarted proposer has lost its client anyway, so what could go wrong?",
    lesson:
      'After the restart, the proposer uses the same ballot again. Promises for the old one still arrive, so it sends out a second value in a ballot that already carries one.',
  },
  'reserves ten ballots at a time, but only before the first restart': {
    edit: [
      [
        "ballot = this.disk.read<Ballot>('ballot') ?? lowest;",
        "ballot: Ballot = { round: this.disk.read<number>('reserved') ?? 0, proposer: '' };",
      ],
      [
        "this.disk.write('ballot', this.ballot);",
        "if (this.ballot.round % 10 === 1) this.disk.write('reserved', this.ballot.round + 10);",
      ],
    ],
    breaks: 'ballots',
    lesson:
      'After the first restart, it begins with ballot 12 and reserves nothing. So after the second one, it begins with ballot 12 again.',
  },
  'reserves the next hundred ballots one ballot too late': {
    needs: 'a hundred attempts, and then a restart',
    edit: [
      ["('ballot') ?? lowest;", "('ballot') ?? lowest;\n  hasReserved = false;"],
      [
        "this.disk.write('ballot', this.ballot);\n    this.disk.flush();",
        `const { round } = this.ballot;
    if (!this.hasReserved || round > (this.disk.read<Ballot>('ballot')?.round ?? 0) + 1) {
      this.hasReserved = true;
      this.disk.write('ballot', { ...this.ballot, round: round + 99 });
      this.disk.flush();
    }`,
      ],
    ],
    breaks: 'ballots',
    lesson: 'One ballot in a hundred is not on disk. A restart right after that one uses it again.',
  },
  'begins ten ballots higher after each restart': {
    needs: 'eleven attempts and then a restart, which is more than 12 rows',
    edit: [
      [
        "ballot = this.disk.read<Ballot>('ballot') ?? lowest;",
        "ballot: Ballot = { round: 10 * (this.disk.read<number>('restarts') ?? 0), proposer: '' };\n\n  override start(): void {\n    this.disk.write('restarts', (this.disk.read<number>('restarts') ?? 0) + 1);\n    this.disk.flush();\n  }",
      ],
      ["this.disk.write('ballot', this.ballot);\n    this.disk.flush();", ''],
    ],
    breaks: 'ballots',
    lesson:
      'Nobody knows how many ballots it takes. The eleventh one before a restart is the first one after it.',
  },
  'writes only the first ballot after a request': {
    edit: [
      [
        'this.wanted = value;',
        "this.wanted = value;\n    this.disk.write('ballot', nextBallot(this.ballot, this.id));\n    this.disk.flush();",
      ],
      [
        "this.disk.write('ballot', this.ballot);\n    this.disk.flush();\n    this.enter",
        'this.enter',
      ],
    ],
    breaks: 'ballots',
    lesson: 'Each retry uses up a ballot, too, so save each of them.',
  },
  'asks the first majority only': {
    edit: [
      "this.broadcast({ type: 'prepare', ballot: this.ballot });",
      "for (const to of this.everyone.slice(0, majority(this.everyone.length))) this.send(to, { type: 'prepare', ballot: this.ballot });",
    ],
    breaks: 'one-proposer',
    isUnsafe: false,
    lesson:
      "A majority is up, but maybe not this one. Ask everybody, and you don't need to know who's up.",
  },

  // ── Phase 2a: which value ────────────────────────────────────────────────────────────────────
  'insists on its own value': {
    edit: ['value: this.highest.value });', 'value: this.wanted });'],
    breaks: 'latecomer',
    keeps: ['one-proposer', 'one-voice-each', 'ballots', 'alone', 'duel'],
    lesson:
      "If a promise reports a value, it may be chosen already. Then it's too late for your client's value.",
    switch: {
      title: 'Respect old votes',
      rank: 1,
      step: 4,
      isPuzzle: true,
      flaw: 'A proposer ignores the votes that acceptors report.',
      rule: 'A proposer has to respect the votes that acceptors report, because those votes may already have chosen a value.',
      hint: 'Nothing has to crash or get lost. Let one proposer finish before the other begins.',
      win: ["p1 wants 'pizza'", 'Run 100 ms', "p2 wants 'sushi'", 'Run 100 ms'],
    },
  },
  'treats 0, an empty text, false and null as no value': {
    edit: ['if (accepted !== undefined && ', 'if (accepted?.value && '],
    breaks: 'latecomer',
    lesson:
      "JavaScript treats these values as false, but they're values. Only undefined means that nothing was accepted.",
  },
  'takes the first value that it hears of': {
    edit: [
      'compare(accepted.ballot, this.highest.ballot) > 0',
      'compare(this.highest.ballot, lowest) === 0',
    ],
    breaks: 'value-trap',
    lesson:
      "It's a matter of luck which promise arrives first. Only the value from the highest ballot may be chosen.",
  },
  'takes the most common value': {
    classic: true,
    edit: [
      [
        'voices = new Set<ProcessId>();',
        'voices = new Set<ProcessId>();\n  told: Proposal[] = [];',
      ],
      ["this.enter('prepare');", "this.enter('prepare');\n    this.told = [];"],
      [
        'if (accepted !== undefined && compare(accepted.ballot, this.highest.ballot) > 0) {\n      this.highest = accepted;',
        'if (accepted !== undefined) {\n      this.told.push(accepted);\n      const times = ({ value }: Proposal) =>\n        this.told.filter((each) => each.value === value).length;\n      const order = (a: Proposal, b: Proposal) =>\n        times(b) - times(a) || compare(b.ballot, a.ballot);\n      this.highest = this.told.toSorted(order)[0] as Proposal;',
      ],
    ],
    breaks: 'value-trap',
    bet: 'Take the value that most promises report, whatever its ballot. Which guarantee breaks?',
    lesson:
      "Two acceptors still report x. But p2 asked a majority before it sent y, and none of them had accepted x. Since then, they ignore x's ballot. So x can't be chosen any more, and y may be.",
  },
  'compares proposals by their rounds only': {
    edit: [
      'compare(accepted.ballot, this.highest.ballot) > 0',
      'accepted.ballot.round > this.highest.ballot.round',
    ],
    breaks: 'value-trap',
    lesson: '1.p2 is above 1.p1, although both are in round 1.',
  },

  // ── Phase 2a: when ───────────────────────────────────────────────────────────────────────────
  'proposes with half of the promises': {
    edit: [
      "if (this.voices.size < majority(this.everyone.length)) return;\n    this.enter('accept');",
      "if (2 * this.voices.size < this.everyone.length) return;\n    this.enter('accept');",
    ],
    breaks: 'p2c',
    lesson:
      'The other half promised nothing, so it may still accept a value in a lower ballot. A majority of promises rules that out.',
  },
  'proposes again with each further promise': {
    edit: [
      ['voices = new Set<ProcessId>();', 'voices = new Set<ProcessId>();\n  givers = new Set();'],
      ["this.enter('prepare');", "this.enter('prepare');\n    this.givers.clear();"],
      ["this.phase !== 'prepare' || ", "this.phase === 'idle' || "],
      ['this.voices.add(from);\n    if (accepted', 'this.givers.add(from);\n    if (accepted'],
      [
        "if (this.voices.size < majority(this.everyone.length)) return;\n    this.enter('accept');",
        "if (this.givers.size < majority(this.everyone.length)) return;\n    this.enter('accept');",
      ],
    ],
    breaks: 'ballots',
    lesson:
      "A late promise may report another value, but you've already sent one out in this ballot. It can't carry a second.",
  },
  'counts messages, not acceptors': {
    edit: [
      [
        'this.voices.add(from);\n    if (accepted',
        'this.voices.add(from + this.voices.size);\n    if (accepted',
      ],
      [
        'this.voices.add(from);\n    if (this.voices',
        'this.voices.add(from + this.voices.size);\n    if (this.voices',
      ],
    ],
    breaks: 'one-voice-each',
    lesson: 'A message may arrive twice. Count the acceptors, not their answers.',
  },
  'counts promises of old ballots': {
    edit: [
      "this.phase !== 'prepare' || compare(ballot, this.ballot) !== 0",
      "this.phase !== 'prepare'",
    ],
    breaks: 'one-voice-each',
    lesson:
      'A promise for an old ballot is out of date. The acceptor may have accepted something since.',
  },
  'counts refusals, once a promise completes the set': {
    edit: [
      [
        'if (compare(ballot, this.promised) <= 0) return;',
        "if (compare(ballot, this.promised) <= 0) return this.send(from, { type: 'reject', ballot } as never);",
      ],
      [
        "receive(message: Message, from: ProcessId): void {\n    switch (message.type) {\n      case 'promise':",
        "receive(message: Message, from: ProcessId): void {\n    switch (message.type as string) {\n      case 'reject':\n        if (this.phase === 'prepare' && compare(message.ballot, this.ballot) === 0) this.voices.add(from);\n        return;\n    }\n    switch (message.type) {\n      case 'promise':",
      ],
    ],
    breaks: 'one-voice-each',
    lesson:
      "An acceptor that refuses hasn't promised anything, and hasn't reported what it accepted.",
  },
  'learns late, but not the value that was accepted': {
    edit: [
      [
        'voices = new Set<ProcessId>();',
        'voices = new Set<ProcessId>();\n  votes = new Map<number, Set<ProcessId>>();',
      ],
      [
        "this.enter('accept');",
        "this.enter('accept');\n    this.votes.set(this.ballot.round, new Set());",
      ],
      [
        "if (this.phase !== 'accept' || compare(ballot, this.ballot) !== 0) return;\n    this.voices.add(from);\n    if (this.voices.size <",
        "const votes = this.votes.get(ballot.round);\n    if (this.phase === 'learned' || votes === undefined) return;\n    votes.add(from);\n    if (votes.size <",
      ],
      ['this.learn(value);', 'this.learn(this.highest.value);'],
    ],
    breaks: 'one-voice-each',
    lesson:
      'It may count the votes of an earlier ballot, because that value is chosen. But by now it wants to send another one.',
  },
  'keeps the promises of its last ballot': {
    edit: ["this.enter('prepare');", "this.phase = 'prepare';"],
    breaks: 'one-voice-each',
    lesson:
      'Promises count only in the ballot that they were given for. Start from zero in each ballot.',
  },

  // ── Majorities, and learning ─────────────────────────────────────────────────────────────────
  'counts half as a majority': {
    edit: ['Math.floor(n / 2) + 1', 'Math.floor(n / 2)'],
    breaks: 'agreement',
    lesson:
      "Two halves don't have to overlap, so each can choose a value without noticing the other.",
  },
  'rounds half up': {
    edit: ['Math.floor(n / 2) + 1', 'Math.ceil(n / 2)'],
    breaks: 'learned-is-chosen',
    lesson:
      "This happens to be right for three and five acceptors. But two of four aren't a majority.",
  },
  'counts acceptances of old ballots': {
    edit: [
      "this.phase !== 'accept' || compare(ballot, this.ballot) !== 0",
      "this.phase !== 'accept'",
    ],
    breaks: 'one-voice-each',
    lesson:
      "A value is chosen when a majority accepts it in the same ballot. Votes from two ballots don't add up.",
  },
  'learns what a majority of promises reports': {
    edit: [
      ['voices = new Set<ProcessId>();', 'voices = new Set<ProcessId>();\n  told: Value[] = [];'],
      ["this.enter('prepare');", "this.enter('prepare');\n    this.told = [];"],
      [
        'this.voices.add(from);\n    if (accepted',
        'if (accepted !== undefined && !this.voices.has(from)) this.told.push(accepted.value);\n    this.voices.add(from);\n    if (accepted',
      ],
      [
        "this.enter('accept');",
        "const [told] = this.told;\n    if (this.told.filter((each) => each === told).length === this.voices.size) {\n      this.cancelTimer('retry');\n      this.enter('learned');\n      return this.learn(told as Value);\n    }\n    this.enter('accept');",
      ],
    ],
    breaks: 'every-order',
    bet: "If a majority of the promises reports the same value, learn it right away and skip the vote. Can you learn a value that isn't chosen?",
    lesson:
      "The reports may come from two ballots. Then no ballot has a majority, so the value isn't chosen. Here it would still win. But if the third acceptor had accepted another value in a ballot between the two, that one could be chosen instead.",
  },
  'learns what its client wanted': {
    edit: ['this.learn(value);', 'this.learn(this.wanted);'],
    breaks: 'latecomer',
    lesson: "Learn the value that was accepted. It may be another client's.",
  },

  // ── Trying again ─────────────────────────────────────────────────────────────────────────────
  'never tries again': {
    edit: ["this.setTimer('retry', Math.round(retryMs * (1 + this.random())));", ''],
    breaks: 'alone',
    keeps: ['one-voice-each', 'value-trap', 'ballots'],
    lesson:
      'Messages get lost, and higher ballots interrupt yours. Nobody tells you, so you need a timer.',
  },
  'only asks the first majority when it tries again': {
    edit: [
      "this.broadcast({ type: 'prepare', ballot: this.ballot });",
      "const asked = compare(this.ballot, nextBallot(lowest, this.id)) > 0 ? majority(this.everyone.length) : this.everyone.length;\n    for (const to of this.everyone.slice(0, asked)) this.send(to, { type: 'prepare', ballot: this.ballot });",
    ],
    breaks: 'alone',
    lesson:
      'One of those acceptors may be down for good, and then no attempt gets a majority. So ask all of them each time.',
  },
  'tries again in the same ballot': {
    edit: [
      'this.ballot = nextBallot(this.ballot, this.id);',
      "if (this.phase === 'idle') this.ballot = nextBallot(this.ballot, this.id);",
    ],
    breaks: 'alone',
    lesson:
      'If an acceptor has promised a higher ballot, it ignores this one forever. Only a new ballot can get above that.',
  },
  'tries again without asking for promises': {
    edit: [
      'override timeout(): void {\n    this.prepare();',
      "override timeout(): void {\n    this.ballot = nextBallot(this.ballot, this.id);\n    this.disk.write('ballot', this.ballot);\n    this.disk.flush();\n    this.enter('accept');\n    this.broadcast({ type: 'accept', ballot: this.ballot, value: this.highest.value });\n    this.setTimer('retry', Math.round(retryMs * (1 + this.random())));",
    ],
    breaks: 'p2c',
    lesson:
      'Promises are for one ballot. Since you heard them, another value may have been chosen, so ask again.',
  },
  'gives up after ten attempts': {
    edit: [
      'override timeout(): void {',
      'attempts = 1;\n\n  override timeout(): void {\n    if (this.attempts++ === 10) return;',
    ],
    breaks: 'duel',
    lesson: "Nobody knows how often another proposer will interrupt it, so there's no limit.",
  },
  'tries again after a fixed time': {
    needs: 'two proposers that keep interrupting each other for seconds',
    edit: ['Math.round(retryMs * (1 + this.random()))', 'retryMs'],
    breaks: 'duel',
    lesson:
      'Two proposers that wait equally long stay in step, and interrupt each other forever. A random wait ends that.',
  },
  'tries again although it has learned': {
    edit: ["this.cancelTimer('retry');", ''],
    breaks: 'one-proposer',
    lesson: "It's still safe, but it never ends, and it interrupts everybody else.",
  },
  'forgets a vote after ten more rounds': {
    needs: 'a vote and then eleven more attempts, which is 13 rows',
    edit: [
      'if (compare(ballot, this.promised) <= 0) return;',
      'if (compare(ballot, this.promised) <= 0) return;\n    if (ballot.round > (this.accepted?.ballot.round ?? 0) + 10) this.accepted = undefined;',
    ],
    breaks: 'accept',
    lesson:
      'A vote never gets too old. It may be the only trace of a chosen value that the next proposer finds.',
  },
  'forgets a vote after a day': {
    needs: 'a day without requests',
    edit: [
      [
        'this.accepted = { ballot, value };',
        "this.accepted = { ballot, value };\n    this.setTimer('tidy up', 86_400_000);",
      ],
      [
        '  save(): void {',
        '  override timeout(): void {\n    this.accepted = undefined;\n  }\n\n  save(): void {',
      ],
    ],
    breaks: 'accept',
    lesson:
      'A proposer may be away for any length of time. When it comes back, it has to find the chosen value.',
  },
  'skips a report of the value that it already has': {
    edit: [
      'compare(accepted.ballot, this.highest.ballot) > 0',
      'compare(accepted.ballot, this.highest.ballot) > 0 && (this.highest.ballot.round === 0 || accepted.value !== this.highest.value)',
    ],
    breaks: 'value-trap',
    lesson:
      'The value is the same, but its ballot is higher. Without that ballot, a report from in between wins.',
  },
  'jumps above a rival, but saves only one round more': {
    edit: [
      ...hearsOfRivals,
      [
        "this.ballot = nextBallot(this.ballot, this.id);\n    this.disk.write('ballot', this.ballot);",
        "this.disk.write('ballot', nextBallot(this.ballot, this.id));\n    this.ballot = nextBallot(compare(this.rival, this.ballot) > 0 ? this.rival : this.ballot, this.id);",
      ],
    ],
    breaks: 'ballots',
    lesson: 'Save the ballot that you send. After a restart, the disk is all that you know of it.',
  },
  'reserves twenty more rounds, however far it jumps': {
    needs: 'a rival that is more than twenty rounds ahead',
    edit: [
      ...hearsOfRivals,
      [
        "this.ballot = nextBallot(this.ballot, this.id);\n    this.disk.write('ballot', this.ballot);",
        `this.ballot = nextBallot(compare(this.rival, this.ballot) > 0 ? this.rival : this.ballot, this.id);
    const { round } = this.disk.read<Ballot>('ballot') ?? lowest;
    if (this.ballot.round > round) this.disk.write('ballot', { round: round + 20, proposer: this.id });`,
      ],
    ],
    breaks: 'ballots',
    lesson:
      'One rejection can take a proposer far past its reserve. Count the new reserve from the ballot that you send.',
  },
  'waits longer with every round': {
    needs: 'hundreds of attempts',
    edit: [
      'retryMs * (1 + this.random())',
      'retryMs * (1 + this.random()) + 20 * this.ballot.round',
    ],
    breaks: 'ballots',
    lesson: 'A back-off needs a limit. Otherwise a long outage goes on after the network is back.',
  },
  'ignores all requests once it has learned': {
    edit: [
      ['this.wanted = value;', "if (this.disk.read('done')) return;\n    this.wanted = value;"],
      [
        'this.learn(value);',
        "this.disk.write('done', true);\n    this.disk.flush();\n    this.learn(value);",
      ],
    ],
    breaks: 'ballots',
    lesson: 'The client that comes after a restart needs an answer, too.',
  },
  'appends after a torn line': {
    needs: 'a crash in the middle of a write',
    edit: [
      [
        "promised = this.disk.read<Ballot>('promised') ?? lowest;\n  accepted = this.disk.read<Proposal>('accepted');",
        `promised = lowest;
  accepted: Proposal | undefined;

  override start(): void {
    for (const line of (this.disk.read<string>('journal') ?? '').split('\\n')) {
      try {
        ({ promised: this.promised, accepted: this.accepted } = JSON.parse(line));
      } catch {}
    }
  }`,
      ],
      [
        "this.disk.write('promised', this.promised);\n    this.disk.write('accepted', this.accepted);",
        "this.disk.append('journal', JSON.stringify({ promised: this.promised, accepted: this.accepted }) + '\\n');",
      ],
    ],
    breaks: 'restart',
    lesson:
      'Cut a torn line off before you append. Otherwise the next record becomes a part of it.',
  },
  'clears its disk before it saves every hundredth promise': {
    needs: 'a hundred answers, and then a crash between two lines of code',
    edit: [
      [
        '  save(): void {',
        `  saves = 0;

  save(): void {
    if (++this.saves % 100 === 0) {
      this.disk.write('promised', undefined);
      this.disk.write('accepted', undefined);
      this.disk.flush();
    }`,
      ],
    ],
    breaks: 'restart',
    lesson:
      'A crash can also hit the rare step that tidies up. Never remove the old record before the new one is flushed.',
  },
  'pauses for a fixed time after a rejection': {
    edit: [...pausesAfterARejection, ['10 + 30 * this.random()', '30']],
    breaks: 'duel',
    needs: 'two proposers that keep interrupting each other for seconds',
    lesson:
      'Two proposers that answer each rejection equally fast keep interrupting each other, however random their other waits are.',
  },
  'tries again after a fixed time, whatever its acceptors reject': {
    edit: [...REJECTIONS, ['Math.round(retryMs * (1 + this.random()))', 'retryMs']],
    breaks: 'duel',
    breaksNoOther: true,
    isUnsafe: false,
    needs: 'two proposers that keep interrupting each other for seconds',
    lesson:
      'A rejection tells a proposer that it has been interrupted, but only a random wait keeps that from happening again.',
  },
  'chooses its value again when it repeats a ballot': {
    edit: [
      ...pausesAfterARejection,
      [
        'this.ballot = nextBallot(this.ballot, this.id);',
        "if (this.phase === 'idle') this.ballot = nextBallot(this.ballot, this.id);",
      ],
    ],
    breaks: 'ballots',
    needs: 'a proposer that asks again in the same ballot',
    lesson:
      'A proposer may repeat a ballot that nobody has rejected. But other acceptors may answer this time, so it has to keep the value that it has already sent.',
  },
  'shares a flush among its answers, but repeats a vote before that flush': {
    edit: [
      SHARES_A_FLUSH,
      [
        'this.accepted = { ballot, value };',
        `if (this.accepted && compare(ballot, this.accepted.ballot) === 0) {
      return this.send(from, { type: 'accepted', ballot, value });
    }
    this.accepted = { ballot, value };`,
      ],
    ],
    breaks: 'restart',
    lesson:
      'The first vote may still be waiting for its flush when the copy arrives. So the answer to the copy has to wait for that flush, too.',
  },
  'checks its promise when it queues an accept, but not when it votes': {
    edit: [
      ...defersPhase2,
      ['    if (compare(ballot, this.promised) < 0) return;\n', ''],
      [
        'if (this.queue.push(',
        'if (compare(message.ballot, this.promised) < 0) return;\n        if (this.queue.push(',
      ],
    ],
    breaks: 'accept',
    lesson:
      'A higher prepare can arrive while an accept waits. Compare with your promise in the step in which you vote.',
  },
  'cuts the randomness off its wait with the limit': {
    edit: [
      [
        'Math.round(retryMs * (1 + this.random()))',
        'Math.min(2_000, retryMs * 2 ** this.failures * (1 + this.random()))',
      ],
      [
        'override timeout(): void {\n    this.prepare();',
        'failures = 0;\n\n  override timeout(): void {\n    this.failures += 1;\n    this.prepare();',
      ],
    ],
    breaks: 'duel',
    breaksNoOther: true,
    isUnsafe: false,
    needs: 'an outage, and then two proposers that keep interrupting each other',
    lesson:
      'After an outage, both proposers wait exactly as long as the limit. Apply the limit first, and the random factor after it.',
  },
});
