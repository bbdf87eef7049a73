import { alsoRight } from '#harness';

const writeBack = '    this.store(operation, latest);\n';
const fields = '  counter = 0;\n';
const timer = "    if (timer === 'operation') this.end(";

export default alsoRight(
  {
    'compares a field with a constant, to see that no reply has come': [
      [fields, `${fields}  best = neverWritten;\n`],
      [
        '    this.replies.set(from, { version, value });\n',
        `    const isFirst = this.best === neverWritten;
    this.best = isFirst ? { version, value } : this.best;
    if (request === 1 && isFirst !== (this.replies.size === 0)) throw new Error('a copy');
    this.replies.set(from, { version, value });
`,
      ],
    ],
  },
  {
    'skips the write-back if a majority has it, and otherwise tells only those that are behind': [
      [
        writeBack,
        `    const behind = [...this.replies].filter(([, { version }]) => isNewer(latest.version, version));
    this.told = latest;
    this.acks = new Set(this.replies.keys());
    for (const [id] of behind) this.acks.delete(id);
    if (behind.length === 0) {
      this.note('skips the second phase', 'responded');
      return this.respond(latest.value);
    }
    for (const id of this.everyone) {
      if (!this.acks.has(id)) {
        this.send(id, { type: 'store', request: operation.request, ...latest });
      }
    }
`,
      ],
    ],

    'its replicas refuse what is older, and that counts, too': [
      [
        '    if (isNewer(version, this.held().version)) {\n',
        `    if (isNewer(this.held().version, version)) {
      return this.send(from, { type: 'refused', request } as unknown as Message);
    }
    if (isNewer(version, this.held().version)) {
`,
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
    ],
  },
  {
    'says everything again every 10 ms, and first completes a write of its own that was given up': [
      [
        writeBack,
        `    const found = newest([latest, this.mine]);
    if (found.version.counter === 0) return this.respond(found.value);
    this.store(operation, found);
`,
      ],
      [
        'else this.store(operation, { version: this.above(latest.version), value: operation.value });',
        `else {
      this.mine = { version: this.above(latest.version), value: operation.value };
      this.store(operation, this.mine);
    }`,
      ],
      [
        fields,
        `${fields}  mine: Versioned = neverWritten;

  sayAgain(): void {
    if (this.operation === undefined) return;
    const { request } = this.operation;
    const isAsking = this.replies.size < majority(this.everyone.length);
    this.broadcast(isAsking ? { type: 'fetch', request } : { type: 'store', request, ...this.told });
    this.setTimer('again', 10);
  }
`,
      ],
      [
        '    this.replies.clear();\n',
        "    this.replies.clear();\n    this.setTimer('again', 10);\n",
      ],
      [timer, `    if (timer === 'again') this.sayAgain();\n${timer}`],
    ],
  },
  {
    'asks once more after the write-back, until a majority agrees': [
      [
        'if (this.acks.size >= majority(this.everyone.length)) this.respond(this.told.value);',
        `if (this.acks.size < majority(this.everyone.length)) return;
    if (this.operation.op === 'write') return this.respond(this.told.value);
    this.acks.clear();
    this.isChecking = true;
    this.query(this.operation);`,
      ],
      [
        writeBack,
        `    const isUnanimous = [...this.replies.values()].every((each) => !isNewer(latest.version, each.version));
    if (this.isChecking && isUnanimous) return this.respond(latest.value);
${writeBack}`,
      ],
      [fields, `${fields}  isChecking = false;\n`],
      [
        '    this.note(text, about);\n',
        '    this.isChecking = false;\n    this.note(text, about);\n',
      ],
    ],
  },
  {
    'a write that finds its own value passes that on, as a read does': [
      "if (operation.op === 'read') this.writeBack",
      "if (operation.op === 'read' || operation.value === latest.value) this.writeBack",
    ],
  },
  {
    'leaves the write-back to a timer of 15 ms': [
      [fields, `${fields}  found: { request: number; latest: Versioned } | undefined;\n`],
      [
        writeBack,
        "    this.found = { request: operation.request, latest };\n    this.setTimer('write back', 15);\n",
      ],
      [
        timer,
        `    const { operation, found } = this;
    if (timer === 'write back' && found && operation?.request === found.request) this.store(operation, found.latest);
${timer}`,
      ],
    ],
  },
);
