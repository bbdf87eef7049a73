import { alsoRight } from '#harness';

export default alsoRight(
  {
    'remembers whom it follows, and promises that one again, as Raft does': [
      [
        "promised = this.disk.read<number>('promised') ?? 0;",
        `vote = this.disk.read<{ term: number; for: ProcessId }>('vote');
  promised = this.vote?.term ?? 0;`,
      ],
      ['if (generation > this.promised)', 'if (this.mayFollow(generation, from))'],
      [
        `this.keep(generation);
      this.send(from, { type: 'promise'`,
        `this.keep(generation, from);
      this.send(from, { type: 'promise'`,
      ],
      [
        `this.keep(generation);
      this.send(from, { type: 'accepted'`,
        `this.keep(generation, from);
      this.send(from, { type: 'accepted'`,
      ],
      [
        'keep(generation: number): void {',
        `mayFollow(generation: number, from: ProcessId): boolean {
    return generation > this.promised || (generation === this.promised && from === this.vote?.for);
  }

  keep(generation: number, from: ProcessId): void {
    if (generation > this.promised) this.vote = { term: generation, for: from };`,
      ],
      [`this.disk.write('promised', generation);`, `this.disk.write('vote', this.vote);`],
    ],

    'asks again until it leads': [
      [
        `this.state = 'running';
    this.broadcast({ type: 'prepare', generation: this.generation });`,
        `this.state = 'running';
    this.timeout();
  }

  override timeout(): void {
    if (this.state !== 'running') return;
    for (const to of this.everyone.toReversed()) {
      if (this.promises.has(to)) continue;
      this.send(to, { type: 'prepare', generation: this.generation });
    }
    this.setTimer('ask again', 30);`,
      ],
    ],

    'takes numbers that no other coordinator takes': [
      'Math.max(this.generation, this.highest) + 1;',
      `10 * Math.ceil((Math.max(this.generation, this.highest) + 1) / 10);
    this.generation += ['east', 'west', 'north'].indexOf(this.id);`,
    ],

    'works out whether it leads': [
      [
        `if (this.state !== 'running' || generation !== this.generation) return;
    this.promises.add(from);
    if (this.promises.size >= majority(this.everyone.length)) this.lead();`,
        `const led = this.leads();
    if (this.hasRun && generation === this.generation) this.promises.add(from);
    if (!led && this.leads()) this.lead();`,
      ],
      [`    if (promised > this.generation) this.state = 'idle';\n`, ''],
      ['this.promises.clear();', 'this.promises.clear();\n    this.hasRun = true;'],
      [`if (this.state !== 'leading') return;`, 'if (!this.leads()) return;'],
      [
        '  highest = 0;',
        `  highest = 0;
  hasRun = false;

  leads(): boolean {
    return 2 * this.promises.size > this.everyone.length && this.highest <= this.generation;
  }
`,
      ],
    ],
  },
  {
    'remembers what it heard, even after a restart': [
      ['  highest = 0;', "  highest = this.disk.read<number>('highest') ?? 0;"],
      [
        'this.highest = Math.max(this.highest, promised);',
        "this.highest = Math.max(this.highest, promised);\n    this.disk.write('highest', this.highest);\n    this.disk.flush();",
      ],
    ],

    'keeps a journal': [
      [
        `this.disk.read<number>('promised') ?? 0;`,
        `Math.max(0, ...(this.disk.read<string>('journal') ?? '').split('\\n').map(Number));`,
      ],
      [
        `this.disk.write('promised', generation);`,
        `this.disk.append('journal', generation + '\\n');`,
      ],
    ],

    'says and keeps more than it has to': [
      [
        'this.promised = generation;',
        "this.note('follows', null);\n    this.promised = generation;",
      ],
      [
        '        return; // accepted: nobody counts these before exercise 05',
        '        this.taken.add(from + message.generation);',
      ],
      [
        '  promises = new Set<ProcessId>();',
        '  promises = new Set<ProcessId>();\n  taken = new Set<string>();',
      ],
      [
        `    this.broadcast({ type: 'prepare', generation: this.generation });`,
        `    this.note('runs', 'again');
    this.broadcast({ type: 'prepare', generation: this.generation });
    this.broadcast({ type: 'prepare', generation: this.generation });`,
      ],
      [
        '{ leads: this.generation });',
        `{ leads: this.generation });
    this.write('first');`,
      ],
    ],
  },
  {
    'gives each answer a timer of its own, so that a later one may leave first': [
      [
        '  keep(generation: number): void {',
        `  held: Record<string, [ProcessId, Message]> = {};

  override send(to: ProcessId, message: Message): void {
    const timer = [message.type, message.generation, to].join(' ');
    this.held[timer] = [to, message];
    this.setTimer(timer, message.type === 'promise' ? 20 : 2);
  }

  override timeout(timer: string): void {
    super.send(...this.held[timer]!);
    delete this.held[timer];
  }

  keep(generation: number): void {`,
      ],
    ],
  },
);
