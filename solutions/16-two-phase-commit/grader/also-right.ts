import { alsoRight } from '#harness';

const FINISHES = 'this.finish(tx, outcome);\n    this.save(tx, outcome);';
const ASKS =
  "this.send(coordinator, { type: 'inquiry', tx: timer });\n    this.setTimer(timer, askMs);";
const RECOVERS = 'for (const tx of inDoubt) this.setTimer(tx, askMs);';
const BEGINS = "this.broadcast({ type: 'prepare', tx });\n    this.setTimer(tx, voteMs);";
const PRESUMES = "if (outcome === undefined) this.decide(tx, 'abort');";
const GIVES_UP = "this.decide(timer, 'abort');";

/** For either server: a message waits for the next flush, which comes at most 5 ms later. */
const GROUP_COMMIT = `outbox: [ProcessId, Message][] = [];

  sendAfterFlush(to: ProcessId, message: Message): void {
    if (this.outbox.push([to, message]) === 1) this.setTimer('flush', 5);
  }

  flushAndSend(): void {
    this.disk.flush();
    for (const [to, message] of this.outbox.splice(0)) this.send(to, message);
  }
`;
const FLUSHES = "if (timer === 'flush') return this.flushAndSend();";

export default alsoRight(
  {
    'saves the outcome first, and finishes everything again after a restart': [
      [FINISHES, 'this.save(tx, outcome);\n    this.finish(tx, outcome);'],
      [
        RECOVERS,
        `${RECOVERS}
    for (const [tx, state] of Object.entries(this.states)) if (state !== 'prepared') this.finish(tx, state);`,
      ],
    ],
    'backs off, until it asks twice a minute': [
      ['hasRoom = true;', 'hasRoom = true;\n  waitMs: Record<Tx, number> = {};'],
      [
        'this.setTimer(timer, askMs);',
        `this.waitMs[timer] = Math.min(30_000, 4 * (this.waitMs[timer] ?? askMs));
    this.setTimer(timer, this.waitMs[timer]);`,
      ],
    ],
    'lets an inquiry wait while the votes come in': [
      [BEGINS, `this.yeses[tx] = new Set();\n    ${BEGINS}`],
      [
        'const yeses = (this.yeses[tx] ??= new Set());',
        'const yeses = this.yeses[tx];\n    if (!yeses) return;',
      ],
      [PRESUMES, `if (outcome === undefined && this.yeses[tx]) return;\n    ${PRESUMES}`],
    ],
    'saves only commits, which is presumed abort': [
      "this.disk.write('outcomes', this.outcomes);\n    this.disk.flush();",
      `if (outcome === 'commit') {
      const commits = Object.entries(this.outcomes).filter(([, each]) => each === 'commit');
      this.disk.write('outcomes', Object.fromEntries(commits));
      this.disk.flush();
    }`,
    ],
  },
  {
    'has one timer that always runs, and asks about everything in doubt': [
      ["if (this.states[tx] === 'prepared') this.setTimer(tx, askMs);", ''],
      [RECOVERS, "void inDoubt;\n    this.setTimer('tick', 5 * askMs);"],
      [
        ASKS,
        `for (const [tx, state] of Object.entries(this.states))
      if (state === 'prepared') this.send(coordinator, { type: 'inquiry', tx });
    this.setTimer(timer, 5 * askMs);`,
      ],
    ],
    'ignores a decision unless it is prepared': [
      FINISHES,
      `if (this.states[tx] !== 'prepared') return;\n    ${FINISHES}`,
    ],
    'sends its prepare three times before it gives up': [
      ['  /** TODO 4', '  tries: Record<Tx, number> = {};\n\n  /** TODO 4'],
      ['this.setTimer(tx, voteMs);', 'this.setTimer(tx, voteMs / 3);'],
      [
        GIVES_UP,
        `this.tries[timer] = (this.tries[timer] ?? 0) + 1;
    if (this.tries[timer] < 3) this.begin(timer);
    else ${GIVES_UP}`,
      ],
    ],
  },
  {
    'never asks, because the coordinator logs each beginning and repeats its decisions until they are confirmed':
      [
        [ASKS, 'void timer;'],
        [FINISHES, `${FINISHES}\n    this.send(coordinator, { type: 'done', tx } as never);`],
        [
          '  /** TODO 4',
          `  begun = this.disk.read<Tx[]>('begun') ?? [];
  done = new Set<string>();

  override start(): void {
    for (const tx of this.begun) this.setTimer(tx, 1);
  }

  /** TODO 4`,
        ],
        [
          "if (message.type === 'vote')",
          `if ((message.type as string) === 'done') this.done.add(message.tx + from);
    if (message.type === 'vote')`,
        ],
        [
          BEGINS,
          `this.begun.push(tx);
    this.disk.write('begun', this.begun);
    this.disk.flush();
    ${BEGINS}`,
        ],
        ['outcome });\n    this.cancelTimer(tx);', 'outcome });\n    this.setTimer(tx, askMs);'],
        [
          GIVES_UP,
          `if (this.outcomes[timer] === undefined) {
      ${GIVES_UP}
      return;
    }
    const waiting = this.everyone.filter((id) => !this.done.has(timer + id));
    for (const id of waiting) this.onInquiry(timer, id);
    if (waiting.length > 0) this.setTimer(timer, askMs);`,
        ],
      ],
  },
  {
    'records a transaction until it commits, which is presumed commit': [
      [
        '  /** TODO 4',
        `  /** Those that an earlier life has left here are aborted, because their votes are gone. */
  uncommitted = this.disk.read<Tx[]>('uncommitted') ?? [];

  record(uncommitted: Tx[]): void {
    this.uncommitted = uncommitted;
    this.disk.write('uncommitted', uncommitted);
    this.disk.flush();
  }

  /** TODO 4`,
      ],
      [
        BEGINS,
        `this.record([...this.uncommitted, tx]);\n    this.yeses[tx] = new Set();\n    ${BEGINS}`,
      ],
      [
        'const yeses = (this.yeses[tx] ??= new Set());',
        'const yeses = this.yeses[tx];\n    if (!yeses) return;',
      ],
      [
        'const outcome = this.outcomes[tx];',
        "const outcome = this.uncommitted.includes(tx) ? 'abort' : 'commit';",
      ],
      [PRESUMES, "if (this.yeses[tx]) this.decide(tx, 'abort');"],
      [
        `if (this.outcomes[tx] !== undefined) return;
    this.outcomes[tx] = outcome;
    this.disk.write('outcomes', this.outcomes);
    this.disk.flush();`,
        `if (!this.yeses[tx]) return;
    delete this.yeses[tx];
    if (outcome === 'commit') this.record(this.uncommitted.filter((each) => each !== tx));`,
      ],
    ],
  },
  {
    'saves no outcome, and asks again after a restart': [FINISHES, 'this.finish(tx, outcome);'],
  },
  {
    'lets votes and decisions wait for a shared flush': [
      ['  /** TODO 1', `  ${GROUP_COMMIT}\n  /** TODO 1`],
      ["this.send(coordinator, { type: 'vote'", "this.sendAfterFlush(coordinator, { type: 'vote'"],
      ['this.states);\n    this.disk.flush();', 'this.states);'],
      [ASKS, `${FLUSHES}\n    ${ASKS}`],
      ['  /** TODO 4', `  ${GROUP_COMMIT}\n  /** TODO 4`],
      [
        "this.disk.flush();\n    this.broadcast({ type: 'decision', tx, outcome });",
        "for (const id of this.everyone) this.sendAfterFlush(id, { type: 'decision', tx, outcome });",
      ],
      ['else this.send(from,', 'else this.sendAfterFlush(from,'],
      [GIVES_UP, `${FLUSHES}\n    ${GIVES_UP}`],
    ],
  },
);
