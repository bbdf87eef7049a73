import { alsoRight } from '#harness';

export default alsoRight(
  // The disk can damage a length, too, so it has a checksum of its own.
  {
    'begins each record with its length, and has no lines': [
      [
        `entries: string[] = [];
  /** Appended, but not safe yet. */
  waiting: string[] = [];`,
        `records: { readonly entry: string; readonly end: number }[] = [];
  safe = 0;

  get entries(): string[] {
    return this.records.slice(0, this.safe).map(({ entry }) => entry);
  }

  end(): number {
    return this.records.at(-1)?.end ?? 0;
  }`,
      ],
      [
        `this.file.append(toRecord(entry));
    this.waiting.push(entry);`,
        `const record = toRecord(entry);
    this.file.append(record);
    this.records.push({ entry, end: this.end() + record.length });`,
      ],
      ['this.entries.push(...this.waiting.splice(0));', 'this.safe = this.records.length;'],
      [
        `const lines = this.file.lines();
    const torn = lines.findIndex((line) => !isWhole(line));
    const whole = torn < 0 ? lines : lines.slice(0, torn);
    if (countWholeLines(lines, isWhole) > whole.length) throw new Damaged(\`line \${torn + 1}\`);
    this.entries = whole.map(toEntry);
    this.file.keepLines(whole.length);
    this.file.flush();`,
        `const text = this.file.read();
    let bad = -1;
    for (let at = 0; at < text.length;) {
      const end = endOf(text, at);
      const entry = text.slice(at + HEAD, end);
      const isWhole = end <= text.length && text.slice(at, end) === toRecord(entry);
      if (isWhole && bad >= 0) throw new Damaged(\`at character \${bad}\`);
      if (isWhole) this.records.push({ entry, end });
      else if (bad < 0) bad = at;
      // After a damaged length, the next record may begin anywhere.
      at = Number.isNaN(end) ? at + 1 : end;
    }
    this.truncateFrom(this.records.length);`,
      ],
      [
        `this.entries.splice(index);
    this.file.keepLines(index);
    this.file.flush();`,
        `this.records = this.records.slice(0, index);
    this.safe = this.records.length;
    this.file.cut(this.end());
    this.flush();`,
      ],
      [
        `/** \`a=blue\` becomes the line \`a=blue 1f3c\`. */
function toRecord(entry: string): string {
  return \`\${entry} \${checksum(entry)}\\n\`;
}

function toEntry(line: string): string {
  return line.slice(0, line.lastIndexOf(' '));
}

function isWhole(line: string): boolean {
  return \`\${line}\\n\` === toRecord(toEntry(line));
}`,
        `/** The length, its checksum, and the one of the entry: four characters each. */
const HEAD = 12;

function toRecord(entry: string): string {
  const length = entry.length.toString(36).padStart(4, '0');
  return length + checksum(length) + checksum(entry) + entry;
}

/** NaN if the length is damaged. */
function endOf(text: string, at: number): number {
  const length = text.slice(at, at + 4);
  return checksum(length) === text.slice(at + 4, at + 8) ? at + HEAD + parseInt(length, 36) : NaN;
}`,
      ],
      // Nothing calls this any more, so a known mistake in it would do no harm.
      [
        `export function countWholeLines(
  lines: readonly string[],
  passes: (line: string) => boolean,
): number {
  const endsWhole = (line: string) => line.split('').some((_, start) => passes(line.slice(start)));
  return lines.filter(endsWhole).length;
}`,
        '',
      ],
    ],
  },
  {
    'writes JSON, with the checksum in front': [
      [
        `return \`\${entry} \${checksum(entry)}\\n\`;`,
        `return \`\${JSON.stringify([checksum(entry), entry])}\\n\`;`,
      ],
      [
        "return line.slice(0, line.lastIndexOf(' '));",
        `try {
    return String((JSON.parse(line) as unknown[])[1]);
  } catch {
    return '';
  }`,
      ],
    ],

    'flushes each entry at once': [
      ['this.waiting.push(entry);', 'this.waiting.push(entry);\n    this.flush();'],
    ],

    'writes down that entries were removed, and cuts nothing off': [
      [
        'this.entries.splice(index);\n    this.file.keepLines(index);\n    this.file.flush();',
        `this.entries.splice(index);\n    this.file.append(toRecord(\`-\${index}\`));\n    this.file.flush();`,
      ],
      [
        'this.entries = whole.map(toEntry);',
        `for (const entry of whole.map(toEntry)) {
      if (entry.startsWith('-')) this.entries.splice(Number(entry.slice(1)));
      else this.entries.push(entry);
    }`,
      ],
    ],
  },
  {
    'writes several entries at once, right before the flush': [
      ['this.file.append(toRecord(entry));\n', ''],
      [
        'this.file.flush();\n    this.entries.push',
        "this.file.append(this.waiting.map(toRecord).join(''));\n    this.file.flush();\n    this.entries.push",
      ],
    ],
  },
  {
    'cuts a torn write off before the next append, not when it recovers': [
      ['this.file.keepLines(whole.length);\n    this.file.flush();', ''],
      [
        'this.file.append(toRecord(entry));',
        `if (this.waiting.length === 0) this.file.cut(this.entries.map(toRecord).join('').length);
    this.file.append(toRecord(entry));`,
      ],
    ],
  },
  {
    'begins each record with a carriage return': [
      [`return \`\${entry} \${checksum(entry)}`, `return \`\\r\${entry} \${checksum(entry)}`],
      [
        "line.slice(0, line.lastIndexOf(' '))",
        "line.slice(line.lastIndexOf('\\r') + 1, line.lastIndexOf(' '))",
      ],
    ],
  },
  {
    'splits at every kind of line break': ["split('\\n')", 'split(/\\r|\\n|\\u2028/)'],

    'keeps a copy on the same disk, and repairs itself': [
      [
        'this.file.append(toRecord(entry));',
        "this.file.append(toRecord(entry));\n    this.file.disk.append('copy', toRecord(entry));",
      ],
      [
        'this.entries.splice(index);',
        // The copy comes first: if a crash leaves the log empty, no `recover` brings the copy up to date.
        "this.entries.splice(index);\n    this.file.disk.write('copy', this.entries.map(toRecord).join(''));",
      ],
      [
        'this.file.keepLines(whole.length);\n    this.file.flush();',
        'this.truncateFrom(whole.length);',
      ],
      [
        `throw new Damaged(\`line \${torn + 1}\`);`,
        `{
      const copy = this.file.disk.read<string>('copy') ?? '';
      if (copy === this.file.read()) throw new Damaged(\`line \${torn + 1}\`);
      this.file.disk.write('log', copy);
      return this.recover();
    }`,
      ],
    ],
  },
  {
    // With `marksFlushes`, the tests fail if it stops at a hole.
    'marks its flushes, and starts after every power failure': [
      [
        '/** Keeps entries in a file,',
        `/** A line that says: all before it was flushed. No record ends like this, because a checksum is hexadecimal. */
const MARK = 'flushed';

/** Keeps entries in a file,`,
      ],
      [
        'this.file.flush();\n    this.entries.push(...this.waiting.splice(0));\n  }',
        `this.flushAndMark();
    this.entries.push(...this.waiting.splice(0));
  }

  /** In a single flush, the mark could overtake the lines that it vouches for. */
  flushAndMark(): void {
    this.file.flush();
    if (this.file.read().endsWith(\`\${MARK}\\n\`)) return;
    this.file.append(\`\${MARK}\\n\`);
    this.file.flush();
  }`,
      ],
      [
        'this.file.keepLines(index);\n    this.file.flush();',
        `let [length, records] = [0, 0];
    for (const line of this.file.read().split('\\n').slice(0, -1)) {
      if (line !== MARK && ++records > this.entries.length) break;
      length += line.length + 1;
    }
    this.file.cut(length);
    this.flushAndMark();`,
      ],
      [
        'this.file.keepLines(whole.length);\n    this.file.flush();',
        'this.truncateFrom(whole.length);',
      ],
      ['export class Log {', 'export class Log {\n  static marksFlushes = true;'],
      ['(line) => !isWhole(line)', '(line) => line !== MARK && !isWhole(line)'],
      [
        'countWholeLines(lines, isWhole) > whole.length',
        'lines.slice(whole.length).some((line) => line.endsWith(MARK))',
      ],
      ['whole.map(toEntry)', 'whole.filter((line) => line !== MARK).map(toEntry)'],
    ],
  },
);
