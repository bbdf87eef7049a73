import { alsoRight } from '#harness';

export default alsoRight(
  // Follows Kubernetes (kubernetes/client-go, tools/leaderelection/leaderelection.go).
  // Acquiring and renewing are one routine: read the record, then update it on the ETag just read.
  // Candidates poll at a short, jittered retry period, and take over once they've seen no change for a
  // whole lease. After a 409 or a timeout the routine starts again with a read, and a leader whose
  // updates keep failing steps down. Time is added up from timers, since the wall clock can jump.
  {
    'reads before each claim, like Kubernetes': [
      [
        "newest = this.disk.read<Shown>('newest') ?? { token: 0, by: '' };",
        "fence = this.disk.read<{ token: number; worker: ProcessId }>('fence');",
      ],
      [
        `const { newest } = this;
    if (token === newest.token) return worker === newest.by;
    if (token < newest.token) return false;
    this.newest = { token, by: worker };
    this.disk.write('newest', this.newest);
    this.disk.flush();`,
        `if (this.fence !== undefined && token <= this.fence.token) {
      return token === this.fence.token && worker === this.fence.worker;
    }
    this.disk.write('fence', { token, worker });
    this.disk.flush();
    this.fence = { token, worker };`,
      ],
      [
        "  etag = '';",
        `  etag = '';
  /** Somebody else's record, and how long it will have been unchanged at my next read, at least. */
  observed: { etag: string; ms: number } | undefined;
  /** Updates in a row that ended in a 409 or a timeout. */
  failures = 0;`,
      ],
      [
        'onGet(answer: GetAnswer): void {',
        `onGet(answer: GetAnswer): void {
    const { observed } = this;
    this.observed = undefined;

    if (this.token > 0) {
      if (answer.status === 404) return this.lose();
      if (answer.lock.holder !== this.id || answer.lock.token !== this.token) return this.lose();
      this.etag = answer.etag; // an update may have worked although its answer was lost
      return this.claim(this.token, { ifMatch: answer.etag });
    }`,
      ],
      [
        `const hasRunOut = etag === this.etag;
    this.etag = etag;
    if (hasRunOut || lock.holder === '' || lock.holder === this.id) {
      this.claim(lock.token + 1, { ifMatch: etag });
    } else {
      this.wait(leaseMs);
    }`,
        `const unchangedMs = observed?.etag === etag ? observed.ms : 0;
    if (lock.holder === '' || lock.holder === this.id || unchangedMs >= leaseMs) {
      this.claim(lock.token + 1, { ifMatch: etag });
      return;
    }
    const pause = Math.round(retryPeriodMs * (1 + jitterFactor * this.random()));
    this.observed = { etag, ms: unchangedMs + pause };
    this.wait(pause);`,
      ],
      ['this.claim(this.token, { ifMatch: this.etag });', 'this.get();'],
      [
        'giveUp(): void {',
        `giveUp(): void {
    this.failures = 0;`,
      ],
      ['until: 0 }', 'until: this.now() }'],
      ['{ lock, condition }: Put', '{ lock }: Put'],
      [
        `this.etag = answer.etag;
      this.hold(`,
        `this.failures = 0;
      this.etag = answer.etag;
      this.hold(`,
      ],
      [
        'answer.status === 412) {',
        `answer.status === 412 || this.token === 0 || ++this.failures >= renewAttempts) {
      this.failures = 0;`,
      ],
      ['      this.put(lock, condition);', '      this.get();'],
      [
        'interface Task {',
        `/** Kubernetes usually retries every 2 s, for a lease of 15 s. */
const retryPeriodMs = 133;
const jitterFactor = 1.2;
/** Stands for the renew deadline: this many timeouts end a renewal before the lease is over. */
const renewAttempts = 5;

interface Task {`,
      ],
    ],
  },
  {
    'looks often, and remembers since when nothing has changed': [
      ["  etag = '';", "  etag = '';\n  sinceMs = 0;"],
      [
        'const hasRunOut = etag === this.etag;',
        `const hasRunOut = etag === this.etag && this.now() - this.sinceMs >= leaseMs;
    if (etag !== this.etag) this.sinceMs = this.now();`,
      ],
      ['this.wait(leaseMs);', 'this.wait(70);'],
    ],

    'recognizes its own lease, and keeps the token': [
      [
        'const { etag, lock } = answer;',
        `const { etag, lock } = answer;
    if (lock.holder === this.id && lock.token === this.wanted) {
      this.etag = etag;
      return this.hold(lock.token);
    }
    if (this.token > 0 && lock.holder !== this.id) return this.lose();`,
      ],
      ["  etag = '';", "  etag = '';\n  wanted = 0;"],
      ['  giveUp(): void {', '  giveUp(): void {\n    this.wanted = 0;'],
      [
        '    this.put({ holder: this.id',
        '    this.wanted = token;\n    this.put({ holder: this.id',
      ],
      [
        '    } else if (answer.status === 412) {\n      this.lose();\n    } else {\n      this.put(lock, condition);\n    }',
        '    } else {\n      this.get();\n    }',
      ],
    ],

    'looks twice before it takes a free lease': [
      ["  etag = '';", "  etag = '';\n  isSure = false;"],
      [
        'const { etag, lock } = answer;',
        `const { etag, lock } = answer;
    this.isSure = lock.holder === '' && !this.isSure;
    if (this.isSure) return this.wait(10 + 30 * this.random());`,
      ],
    ],

    'keeps everything that the ledger knows in one record': [
      [
        "newest = this.disk.read<Shown>('newest') ?? { token: 0, by: '' };",
        `shown = new Map(this.disk.read<readonly [number, ProcessId][]>('shown') ?? []);`,
      ],
      [
        `    const { newest } = this;
    if (token === newest.token) return worker === newest.by;
    if (token < newest.token) return false;
    this.newest = { token, by: worker };
    this.disk.write('newest', this.newest);`,
        `    const first = this.shown.get(token);
    if (first !== undefined && first !== worker) return false;
    if (token < Math.max(...this.shown.keys())) return false;
    this.shown.set(token, worker);
    this.disk.write('shown', [...this.shown]);`,
      ],
    ],
  },
  {
    'leaves gaps between its tokens, and is in no hurry': [
      ['this.claim(1', 'this.claim(100'],
      ['this.claim(lock.token + 1', 'this.claim(lock.token + 1 + Math.floor(9 * this.random())'],
      ['this.wait(leaseMs);', 'this.wait(1.4 * leaseMs + 70 * this.random());'],
    ],

    'gives up with a higher token, and a time below 0': [
      'token: this.token, until: 0 }',
      'token: this.token + 1, until: -1 }',
    ],

    'takes its time with a free lease': [
      ["  etag = '';", "  etag = '';\n  isSure = false;"],
      [
        'const { etag, lock } = answer;',
        `const { etag, lock } = answer;
    this.isSure = lock.holder === '' && !this.isSure;
    if (this.isSure) return this.wait(0.3 * leaseMs);`,
      ],
    ],

    'stops by itself when its lease runs out': [
      ["  etag = '';", "  etag = '';\n  untilMs = 0;"],
      [
        '  renew(): void {',
        '  renew(): void {\n    if (this.now() > this.untilMs) return this.lose();',
      ],
      [
        '      this.hold(lock.token);',
        '      this.untilMs = lock.until;\n      this.hold(lock.token);',
      ],
    ],

    'saves who has a token before the token itself': [
      [
        "newest = this.disk.read<Shown>('newest') ?? { token: 0, by: '' };",
        `newest = this.load();

  load(): Shown {
    const token = this.disk.read<number>('token') ?? 0;
    return { token, by: this.disk.read<string>('owner of ' + token) ?? '' };
  }`,
      ],
      [
        "    this.disk.write('newest', this.newest);",
        "    this.disk.write('owner of ' + token, worker);\n    this.disk.flush();\n    this.disk.write('token', token);",
      ],
    ],

    'asks for the lock again after every 409 and every silence': [
      ['      this.put(lock, condition);', '      this.get();'],
      [
        'const hasRunOut =',
        'if (this.token > 0 && lock.holder !== this.id) return this.lose();\n    const hasRunOut =',
      ],
    ],
  },
  {
    'backs off after a 409, and starts small again after a success': [
      ["  etag = '';", "  etag = '';\n  pauseMs = 5;"],
      ['      this.hold(lock.token);', '      this.pauseMs = 5;\n      this.hold(lock.token);'],
      [
        '} else if (answer.status === 412) {',
        `} else if (answer.status === 409 && this.token === 0) {
      this.pauseMs = Math.min(2 * this.pauseMs, leaseMs);
      this.wait(this.pauseMs);
    } else if (answer.status === 412) {`,
      ],
    ],

    'keeps a journal, and skips a torn line': [
      [
        "this.disk.read<Shown>('newest') ?? { token: 0, by: '' };",
        `[...(this.disk.read<string>('journal') ?? '').matchAll(/<(\\w+) (\\d+)>/g)]
    .map(([, by = '', token]) => ({ token: Number(token), by }))
    .at(-1) ?? { token: 0, by: '' };`,
      ],
      [
        "this.disk.write('newest', this.newest);",
        "this.disk.append('journal', '<' + worker + ' ' + token + '>');",
      ],
    ],
  },
  {
    'decides 3 ms after its GET': [
      [
        'onGet(answer: GetAnswer): void {',
        `seen: GetAnswer | undefined;

  onGet(answer: GetAnswer): void {
    this.seen = answer;
    this.setTimer('decide', 3);
  }

  decide(answer: GetAnswer): void {
    this.seen = undefined;`,
      ],
      [
        "if (timer === 'renew') this.renew();",
        "if (timer === 'renew') this.renew();\n    if (timer === 'decide' && this.seen && task) this.decide(this.seen);",
      ],
    ],
  },
);
