import { mistakes } from '#harness';

export default mistakes({
  // ── How many are enough ──────────────────────────────────────────────────────────────────────
  'rounds half up': {
    classic: true,
    edit: ['Math.floor(n / 2) + 1', 'Math.ceil(n / 2)'],
    breaks: 'never-two-winners',
    lesson:
      "For three or five replicas, that's the right number. But with four, it takes only two, and two groups of two may have nobody in common.",
    switch: {
      title: 'More than half',
      rank: 1,
      step: 1,
      flaw: 'Half of the servers count as a majority.',
      rule: 'A majority is more than half, so any two majorities share a server, which says yes only once.',
      hint: 'Each server says yes to whoever reaches it first. Can you share the four servers out between Anna and Ben?',
      win: [
        'anna asks r1, r2, r3 and r4',
        'ben asks r1, r2, r3 and r4',
        'anna → r1 ask',
        'anna → r2 ask',
        'ben → r3 ask',
        'ben → r4 ask',
        'r1 → anna answer',
        'r2 → anna answer',
        'r3 → ben answer',
        'r4 → ben answer',
      ],
    },
  },
  'takes a majority of the answers, not of the replicas': {
    edit: [
      ['    const quorum = majority(this.replicas.length);\n', ''],
      [
        '    if (yes >= quorum)',
        '    const quorum = majority(this.replicas.length - missing);\n    if (yes >= quorum)',
      ],
    ],
    breaks: 'never-two-winners',
    lesson:
      "If the network splits, both sides get a majority of the replicas that they can reach. Compare with all the replicas you asked, even if some don't answer.",
  },
  'forgets to round': {
    edit: ['Math.floor(n / 2) + 1', 'n / 2 + 1'],
    breaks: 'majority',
    lesson:
      "For three replicas, that's 2.5, so you wait for all three. JavaScript doesn't round when it divides.",
  },

  // ── Which answers count ──────────────────────────────────────────────────────────────────────
  'counts messages, not replicas': {
    classic: true,
    edit: [
      ['answers = new Map<ProcessId, Answer>();', 'answers: Answer[] = [];'],
      ['    if (this.answers.has(from)) return undefined;\n', ''],
      ['this.answers.set(from, answer)', 'this.answers.push(answer)'],
      ['[...this.answers.values()].filter', 'this.answers.filter'],
      ['this.answers.size', 'this.answers.length'],
    ],
    breaks: 'one-voice-each',
    lesson:
      'The network can deliver the same answer twice. Remember which replicas said yes, not how many answers arrived.',
    switch: {
      title: 'Count each yes once',
      rank: 2,
      step: 2,
      flaw: 'A yes that arrives twice counts twice.',
      rule: 'Each server counts once, because the network can repeat a message.',
      hint: "It takes three yeses to win, but they needn't come from three servers. Try duplicating an answer.",
      win: [
        'anna asks r1, r2, r3 and r4',
        'anna → r1 ask',
        'a copy of r1 → anna answer',
        'a copy of r1 → anna answer',
        'r1 → anna answer',
        'Lose all messages',
        'ben asks r1, r2, r3 and r4',
        'Run 100 ms',
      ],
    },
  },
  'knows replicas by the last digit of their names': {
    edit: [
      'if (this.answers.has(from)) return undefined;',
      'if ([...this.answers.keys()].some((id) => id.at(-1) === from.at(-1))) return undefined;',
    ],
    breaks: 'true-outcome',
    lesson: 'r1 and r11 are two replicas. Compare whole names.',
  },
  'lets the last answer win': {
    edit: ['if (this.answers.has(from)) return undefined;', ''],
    breaks: 'one-voice-each',
    bet: 'Let replicas change their mind, so that the latest answer counts. Which guarantee breaks?',
    lesson:
      "Messages can overtake each other, so the last answer to arrive isn't always the newest. That's why only the first one counts.",
  },
  'counts replicas that it never asked': {
    edit: ['if (!this.replicas.includes(from)) return undefined;', ''],
    breaks: 'one-voice-each',
    lesson:
      "Majorities only overlap if they come from the same group. So a replica that wasn't asked can't vote.",
  },
  'looks replicas up in a plain object': {
    edit: [
      '!this.replicas.includes(from)',
      '!(from in Object.fromEntries(this.replicas.map((id) => [id, true])))',
    ],
    breaks: 'one-voice-each',
    lesson:
      "Every object has a 'constructor', so a name can be in it that nobody put there. Use a Set.",
  },
  'keeps the answers of all requests in one place': {
    edit: [
      ['export class QuorumCollector', 'const heard = new Map();\nexport class QuorumCollector'],
      ['new Map<ProcessId, Answer>()', 'heard'],
    ],
    breaks: 'reached-at-once',
    lesson:
      'All requests share one variable outside the class, so their answers get mixed up. Keep them in a field.',
  },
  'counts the replicas of the latest request': {
    edit: [
      ['export class QuorumCollector', 'let asked = 0;\nexport class QuorumCollector'],
      ['this.replicas = replicas;', 'this.replicas = replicas;\n    asked = replicas.length;'],
      ['majority(this.replicas.length)', 'majority(asked)'],
    ],
    breaks: 'reached-at-once',
    lesson:
      'Each new request overwrites the variable outside the class. Keep the number in a field.',
  },

  // ── When the request is settled ──────────────────────────────────────────────────────────────
  'waits for all answers': {
    edit: ['if (yes >= quorum)', 'if (missing === 0 && yes >= quorum)'],
    breaks: 'one-round-trip',
    lesson:
      "The slowest replica sets the pace, and if one is down, you wait for the timer. But once you have a majority, the other answers can't change the outcome.",
  },
  'fails only at a majority of no': {
    edit: ['yes + missing < quorum', 'this.replicas.length - missing - yes >= quorum'],
    breaks: 'failed-at-once',
    bet: "Return 'failed' only when a majority has said no. Which guarantee breaks?",
    lesson:
      "With four replicas, two noes aren't a majority. But they leave only two replicas that can say yes, and you need three. So ask whether a majority of yes is still possible.",
  },

  // ── One outcome ──────────────────────────────────────────────────────────────────────────────
  'returns nothing when the time is up': {
    edit: [`return this.resolve('timed out')`, 'return undefined'],
    breaks: 'exactly-one-outcome',
    isUnsafe: false,
    lesson: 'Some answers never arrive. Without a time-out, the client waits forever.',
  },
  'times out after the outcome': {
    edit: [`return this.resolve('timed out')`, `return 'timed out'`],
    breaks: 'exactly-one-outcome',
    isUnsafe: true,
    lesson:
      'The timer goes off even if the request is already settled. So the collector has to remember that it has returned an outcome.',
  },
  'makes up an outcome': {
    edit: ["this.resolve('timed out')", "this.resolve('timeout' as Outcome)"],
    breaks: 'true-outcome',
    lesson: 'The tests only know three outcomes. TypeScript underlines any other.',
  },
  'calls a time-out a failure': {
    edit: [`this.resolve('timed out')`, `this.resolve('failed')`],
    breaks: 'true-outcome',
    bet: "Return 'failed' instead of 'timed out' when the time is up. Which guarantee breaks?",
    lesson:
      '“Failed” means that a majority is impossible. After a time-out, nobody knows: all the replicas may have said yes, and the answers got lost.',
  },
  'crosses replicas off the list that it was given': {
    edit: [
      ['  constructor(', '  missing: ProcessId[];\n\n  constructor('],
      [
        'this.replicas = replicas;',
        'this.replicas = [...replicas];\n    this.missing = replicas as ProcessId[];',
      ],
      [
        'this.answers.set(from, answer);',
        'this.answers.set(from, answer);\n    this.missing.splice(this.missing.indexOf(from), 1);',
      ],
    ],
    breaks: 'reached-at-once',
    breaksNoOther: true,
    isUnsafe: false,
    lesson: 'The caller may still need that list. Cross replicas off a copy.',
  },
});
