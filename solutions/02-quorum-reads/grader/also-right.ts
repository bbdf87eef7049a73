import { alsoRight } from '#harness';

const keep = `    if (isNewer(version, this.held(key).version)) {
      this.disk.write(key, { version, value });
      this.disk.flush();
    }
`;
const acknowledge = `    this.send(from, { type: 'stored', request, key });\n`;
const held = '  held(key: string): Versioned {\n';

export default alsoRight(
  {
    'a replica keeps a log, and a client asks again every 50 ms': [
      [
        keep,
        `    // The line break in front ends a line that was torn by a crash.
    this.disk.append('log', \`\\n\${JSON.stringify({ key, version, value })}\\n\`);
    this.disk.flush();
    this.keep(key, { version, value });
`,
      ],
      [
        'return this.disk.read<Versioned>(key) ?? neverWritten;',
        'return this.cells[key] ?? neverWritten;',
      ],
      [
        held,
        `  cells: Record<string, Versioned> = {};

  override start(): void {
    for (const line of (this.disk.read<string>('log') ?? '').split('\\n')) {
      try {
        const { key, ...cell } = JSON.parse(line) as Store;
        this.keep(key, cell);
      } catch {
        // This line is empty, or a crash has torn it.
      }
    }
  }

  keep(key: string, cell: Versioned): void {
    if (isNewer(cell.version, this.held(key).version)) this.cells[key] = cell;
  }

${held}`,
      ],
      [
        '    this.replies.clear();\n',
        `    this.replies.clear();
    this.note('asks', 'who has it');
    this.setTimer('again', 50);
`,
      ],
      [
        '    this.acks.clear();\n',
        "    this.acks.clear();\n    this.note('responded', { version, value, responded: 2 });\n",
      ],
      [
        "    if (timer === 'operation'",
        `    const { operation } = this;
    if (timer === 'again' && operation !== undefined) {
      const { request, key, quorum } = operation;
      for (const replica of quorum.replicas) {
        if (!this.replies.has(replica)) this.send(replica, { type: 'fetch', request, key });
      }
    }
    if (timer === 'operation'`,
      ],
    ],

    'a replica takes 25 ms to acknowledge, and a client repairs later': [
      [
        acknowledge,
        `    this.late.push([from, { type: 'stored', request, key }]);
    this.setTimer(\`acknowledge \${this.late.length}\`, 25);
`,
      ],
      [
        held,
        `  late: [ProcessId, Stored][] = [];

  override timeout(timer: string): void {
    const [to, reply] = this.late[Number(timer.slice('acknowledge '.length)) - 1] ?? [];
    if (to !== undefined && reply !== undefined) this.send(to, reply);
  }

${held}`,
      ],
      ['    this.readRepair(operation, latest);\n', ''],
      [
        'onFetched({ request, version, value }: Fetched, from: ProcessId): void {\n',
        `onFetched({ request, key, version, value }: Fetched, from: ProcessId): void {
    this.rumours.push({ from, key, version, value });
    this.setTimer('repair', 70);
`,
      ],
      [
        '  counter = 0;\n',
        `  counter = 0;
  rumours: (Versioned & { from: ProcessId; key: string })[] = [];

  repair(): void {
    // A read that's still open needs its replies so far.
    if (this.operation !== undefined) return this.setTimer('repair', 70);
    for (const { from, key, version } of this.rumours) {
      const latest = newest(this.rumours.filter((each) => each.key === key));
      const { value } = latest;
      if (!isNewer(latest.version, version)) continue;
      this.send(from, { type: 'store', request: 0, key, version: latest.version, value });
    }
    this.rumours = [];
  }
`,
      ],
      [
        "    if (timer === 'operation'",
        "    if (timer === 'repair') return this.repair();\n    if (timer === 'operation'",
      ],
    ],
  },
  {
    'a replica flushes once for all that came within a millisecond, and a write has failed if it was sent to nobody':
      [
        [
          keep + acknowledge,
          `    this.batch.push([from, { type: 'store', request, key, version, value }]);
    this.setTimer('flush', 1);
`,
        ],
        [
          held,
          `  batch: [ProcessId, Store][] = [];

  override timeout(): void {
    for (const [, { key, version, value }] of this.batch) {
      if (isNewer(version, this.held(key).version)) this.disk.write(key, { version, value });
    }
    this.disk.flush();
    for (const [to, { request, key }] of this.batch) this.send(to, { type: 'stored', request, key });
    this.batch = [];
  }

${held}`,
        ],
        [
          "this.giveUp('pending')",
          "this.giveUp(this.replies.size < operation.quorum.R ? 'failed' : 'pending')",
        ],
        [
          "for (const replica of quorum.replicas) this.send(replica, { type: 'fetch', request, key });",
          `for (const replica of quorum.replicas.toReversed()) {
      this.send(replica, { type: 'fetch', request, key });
    }`,
        ],
      ],
  },
  {
    'a client asks R replicas first, and the others if those stay silent': [
      [
        "for (const replica of quorum.replicas) this.send(replica, { type: 'fetch', request, key });",
        `this.setTimer('others', 50);
    for (const replica of quorum.replicas.slice(0, quorum.R)) {
      this.send(replica, { type: 'fetch', request, key });
    }`,
      ],
      [
        "    if (timer === 'operation'",
        `    const { operation } = this;
    if (timer === 'others' && operation !== undefined && this.replies.size < operation.quorum.R) {
      const { request, key, quorum } = operation;
      for (const replica of quorum.replicas.slice(quorum.R)) {
        this.send(replica, { type: 'fetch', request, key });
      }
    }
    if (timer === 'operation'`,
      ],
    ],

    'a replica refuses what is older, and a read repairs before it responds': [
      [
        keep,
        `    if (isNewer(this.held(key).version, version)) {
      return this.send(from, { type: 'refused', request, key } as unknown as Message);
    }
${keep}`,
      ],
      [
        `      case 'fetch':
      case 'store':
        return; // these are for replicas
`,
        `      default:
        return this.onStored(message as unknown as Stored, from);
`,
      ],
      [
        `    this.respond(latest.value);
    this.readRepair(operation, latest);
`,
        `    this.found = latest.value;
    this.behind = [...this.replies].filter(([, { version }]) => isNewer(latest.version, version)).length;
    this.acks.clear();
    this.readRepair(operation, latest);
    if (this.behind === 0) this.respond(this.found);
`,
      ],
      ['  counter = 0;\n', '  counter = 0;\n  found: Value = null;\n  behind = 0;\n'],
      [
        '    if (this.acks.size >= operation.quorum.W) this.respond();\n',
        `    if (operation.op === 'write' && this.acks.size >= operation.quorum.W) this.respond();
    if (operation.op === 'read' && this.acks.size >= this.behind) this.respond(this.found);
`,
      ],
    ],
  },
  {
    'a client also repairs a replica whose reply comes during the next operation': [
      ['  counter = 0;\n', '  counter = 0;\n  repair: Store | undefined;\n'],
      [
        'onFetched({ request, version, value }: Fetched, from: ProcessId): void {\n',
        `onFetched({ request, version, value }: Fetched, from: ProcessId): void {
    if (this.repair?.request === request && isNewer(this.repair.version, version)) {
      return this.send(from, this.repair);
    }
`,
      ],
      [
        '    this.readRepair(operation, latest);\n',
        `    this.readRepair(operation, latest);
    this.repair = { type: 'store', request, key: operation.key, ...latest };
`,
      ],
    ],
  },
  {
    // voldemort/voldemort, PerformSerialPutRequests.java.
    'a client sends its value to one replica first, and then to the others, as Voldemort does': [
      [
        `for (const replica of quorum.replicas) {
      this.send(replica, { type: 'store', request, key, version, value });
    }`,
        `const [master = ''] = [...this.replies.keys(), ...quorum.replicas];
    const store = { type: 'store', request, key, version, value } as const;
    this.unsent = quorum.replicas.filter((id) => id !== master).map((id) => [id, store]);
    this.send(master, store);
    this.setTimer('others', 30);`,
      ],
      [
        'counter = 0;',
        `counter = 0;
  unsent: (readonly [ProcessId, Store])[] = [];

  sendToOthers(): void {
    this.cancelTimer('others');
    for (const [replica, store] of this.unsent.splice(0)) this.send(replica, store);
  }`,
      ],
      ['this.acks.add(from);', 'this.sendToOthers();\n    this.acks.add(from);'],
      [
        "    if (timer === 'operation'",
        "    if (timer === 'others') this.sendToOthers();\n    if (timer === 'operation'",
      ],
    ],
  },
  {
    // weaviate/weaviate, usecases/replica/coordinator.go.
    'a client only sends its value once W replicas are ready for it, as Weaviate does': [
      [
        `for (const replica of quorum.replicas) {
      this.send(replica, { type: 'store', request, key, version, value });
    }`,
        `this.unsent = { type: 'store', request, key, version, value };
    this.ready.clear();
    for (const replica of quorum.replicas) this.send(replica, { type: 'ready?', request });`,
      ],
      [
        'counter = 0;',
        'counter = 0;\n  unsent: Store | undefined;\n  ready = new Set<ProcessId>();',
      ],
      [
        "      case 'fetch':\n        return this.fetch(message, from);",
        "      case 'ready?':\n        return this.send(from, { type: 'ready', request: message.request });\n      case 'fetch':\n        return this.fetch(message, from);",
      ],
      [
        "      case 'fetched':\n        return this.onFetched(message, from);",
        `      case 'ready': {
        const { operation, unsent } = this;
        if (operation?.request !== message.request || unsent === undefined) return;
        if (this.ready.add(from).size < operation.quorum.W) return;
        this.unsent = undefined;
        for (const replica of operation.quorum.replicas) this.send(replica, unsent);
        return;
      }
      case 'fetched':
        return this.onFetched(message, from);`,
      ],
    ],
  },
);
