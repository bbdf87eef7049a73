import { alsoRight } from '#harness';

const PUBLISHES = "this.send('log', { type: 'publish', event, rowId });";

export default alsoRight(
  {
    'publishes one row at each poll, the newest first': ['of rows)', 'of rows.slice(-1))'],
    'reads the log from its start after a crash': ['this.offset = saved.offset;', ''],
  },
  {
    'leaves the rows in the outbox, and remembers each confirmed one': [
      ['  /** TODO 2', '  done = new Set<number>();\n\n  /** TODO 2'],
      [PUBLISHES, `if (this.done.has(rowId)) continue;\n      ${PUBLISHES}`],
      ["this.send('db', { type: 'delete', rowId });", 'this.done.add(rowId);'],
    ],
    'lets a late reply move its offset back': ['offset !== this.offset', 'offset > this.offset'],
  },
  {
    'waits half a second before it publishes a row again': [
      ['  /** TODO 2', '  sentAt = new Map<number, number>();\n\n  /** TODO 2'],
      [
        PUBLISHES,
        `if (this.now() - (this.sentAt.get(rowId) ?? -Infinity) < 500) continue;
      this.sentAt.set(rowId, this.now());
      ${PUBLISHES}`,
      ],
    ],
    'saves its offset by itself, after the revenue and the ids': [
      ['this.disk.flush();', "this.disk.flush();\n    this.disk.write('offset', this.offset);"],
      ['saved.offset;', "this.disk.read<number>('offset') ?? 0;"],
    ],
  },
  {
    'moves its offset at once, and counts and saves a batch of records later': [
      [
        'if (offset !== this.offset) return;',
        `if (offset !== this.offset) return;
    this.offset = offset + 1;
    this.batch.push(event);
  }

  batch: Order[] = [];

  closeBatch(): void {
    if (this.batch.length === 0) return;`,
      ],
      [
        'if (!this.counted.includes(event.id)) {',
        'for (const event of this.batch.splice(0)) {\n      if (this.counted.includes(event.id)) continue;',
      ],
      ['    }\n    this.offset = offset + 1;', '    }'],
      ['this.disk.flush();', 'this.disk.flush();\n    this.report();'],
      [
        "this.send('log', { type: 'fetch'",
        "this.closeBatch();\n    this.send('log', { type: 'fetch'",
      ],
    ],
  },
  {
    'selects from its oldest gap, and looks at its confirmations at the next poll': [
      [
        '  /** TODO 2',
        '  highestDone = 0;\n  gaps = new Set<number>();\n  confirmed: number[] = [];\n\n  /** TODO 2',
      ],
      [
        "this.send('db', { type: 'select', after: 0 });",
        `for (const id of this.confirmed.splice(0)) {
      while (this.highestDone < id) this.gaps.add(++this.highestDone);
      this.gaps.delete(id);
    }
    const [oldest = this.highestDone + 1] = this.gaps;
    this.send('db', { type: 'select', after: oldest - 1 });`,
      ],
      [
        PUBLISHES,
        `if (rowId <= this.highestDone && !this.gaps.has(rowId)) continue;\n      ${PUBLISHES}`,
      ],
      ["this.send('db', { type: 'delete', rowId });", 'this.confirmed.push(rowId);'],
    ],
  },
);
