import { alsoRight } from '#harness';

const TOKENS = 'private tokens = MAX_TOKENS;';
const DELAYS = `const longest = Math.min(MAX_DELAY_MS, FIRST_DELAY_MS * 2 ** (tries - 1));
    return this.random() * longest;`;
const SPENDS = `if (this.tokens < 1) return false;
    this.tokens -= 1;
    return true;`;
const EARNS = 'this.tokens = Math.min(MAX_TOKENS, this.tokens + TOKENS_PER_SUCCESS);';
const ON_REQUEST = 'onRequest(): void {}';
const ON_FAILURE = 'onFailure(failure: Failure): void {}';
const QUEUE = 'queue: Request[] = [];';
const ADMITS = 'return this.queue.length < MAX_QUEUE;';
const CHOOSES = `const doneAt = this.now() + workMs;
    this.queue = this.queue.filter(({ deadline }) => doneAt <= deadline);
    return this.queue.shift();`;

export default alsoRight(
  {
    // https://github.com/grpc/proposal/blob/master/A6-client-retries.md
    'throttles like gRPC: every failure costs, and retries need more than half of the tokens': [
      [SPENDS, 'return this.tokens > MAX_TOKENS / 2;'],
      [ON_FAILURE, 'onFailure(): void {\n    this.tokens = Math.max(0, this.tokens - 1);\n  }'],
    ],
    'has a jitter of only a fifth': [
      'this.random() * longest',
      '(0.8 + 0.4 * this.random()) * longest',
    ],
    'serves the newest request first, and never looks at a deadline': [
      [ADMITS, 'if (this.queue.length >= MAX_QUEUE) this.queue.shift();\n    return true;'],
      [CHOOSES, 'return this.queue.pop();'],
    ],
  },
  {
    "has a bucket like AWS's clients: 500 tokens, 5 for a retry, and a refund if that succeeds": [
      [TOKENS, 'private tokens = 500;'],
      [
        SPENDS,
        `const cost = failure.reason === 'timeout' ? 10 : 5;
    if (this.tokens < cost) return false;
    this.tokens -= cost;
    return true;`,
      ],
      [EARNS, 'this.tokens = Math.min(500, this.tokens + (tries > 1 ? 5 : 1));'],
    ],
    'begins with up to a second': [
      DELAYS,
      'return this.random() * Math.min(20_000, 1_000 * 2 ** (tries - 1));',
    ],
    // After "Fail at Scale", https://queue.acm.org/detail.cfm?id=2839461
    "has CoDel and adaptive LIFO, like Facebook's servers": [
      [QUEUE, `${QUEUE}\n  emptyAt = 0;`],
      [ADMITS, `if (this.queue.length === 0) this.emptyAt = this.now();\n    ${ADMITS}`],
      [
        CHOOSES,
        `const isStanding = this.now() - this.emptyAt > 100;
    const longestMs = isStanding ? 5 : 100;
    this.queue = this.queue.filter(({ arrivedAt }) => this.now() - arrivedAt <= longestMs);
    return isStanding || this.queue.length > 3 ? this.queue.pop() : this.queue.shift();`,
      ],
    ],
  },
  {
    'has a budget like Finagle: a fifth of the requests of the last ten seconds, and a small reserve':
      [
        [TOKENS, 'private requests: number[] = [];\n  private retries: number[] = [];'],
        [ON_REQUEST, 'onRequest(): void {\n    this.requests.push(this.now());\n  }'],
        [
          SPENDS,
          `for (const times of [this.requests, this.retries])
      while ((times[0] ?? Infinity) < this.now() - 10_000) times.shift();
    if (this.retries.length >= Math.max(3, this.requests.length / 5)) return false;
    this.retries.push(this.now());
    return true;`,
        ],
        [EARNS, ''],
      ],
    'has decorrelated jitter': [
      ['delay({ tries }: Failure)', 'delay({ lastDelayMs }: Failure)'],
      [
        DELAYS,
        'return Math.min(MAX_DELAY_MS, 50 + this.random() * (3 * Math.max(50, lastDelayMs) - 50));',
      ],
    ],
    'has CoDel alone: after 100 ms in which every request had to wait, it drops those that wait long':
      [
        [QUEUE, `${QUEUE}\n  promptAt = 0;`],
        [
          CHOOSES,
          `const waited = ({ arrivedAt }: Request) => this.now() - arrivedAt;
    if (waited(this.queue[0]!) === 0) this.promptAt = this.now();
    const longestMs = this.now() - this.promptAt > 100 ? 20 : 100;
    this.queue = this.queue.filter((each) => waited(each) <= longestMs);
    return this.queue.shift();`,
        ],
      ],
  },
  {
    'limits the retries that are under way, like Envoy: to a fifth of the open requests': [
      [TOKENS, 'private open = 0;\n  private retrying = 0;'],
      [ON_REQUEST, 'onRequest(): void {\n    this.open++;\n  }'],
      [
        ON_FAILURE,
        'onFailure({ tries }: Failure): void {\n    this.open--;\n    if (tries > 1) this.retrying--;\n  }',
      ],
      [
        SPENDS,
        `if (this.retrying >= Math.max(1, Math.floor(this.open / 5))) return false;
    this.open++;
    this.retrying++;
    return true;`,
      ],
      [EARNS, 'this.open--;\n    if (tries > 1) this.retrying--;'],
    ],
    'refuses at the door what it could not finish in time': [
      [
        ADMITS,
        `const doneAt = this.now() + (this.queue.length + 2) * workMs;
    return this.queue.length < 100 && doneAt <= request.deadline;`,
      ],
      [CHOOSES, 'return this.queue.shift();'],
    ],
  },
  {
    'refills by a timer, and retries no refusal': [
      [
        TOKENS,
        `${TOKENS}

  override start(): void {
    this.setTimer('refill', 200);
  }

  override timeout(): void {
    this.tokens = Math.min(MAX_TOKENS, this.tokens + 1);
    this.setTimer('refill', 200);
  }`,
      ],
      ['if (this.tokens < 1)', "if (this.tokens < 1 || failure.reason === 'refused')"],
      [EARNS, ''],
    ],
    'serves the earliest deadline first': [
      'return this.queue.shift();',
      'return this.queue.sort((a, b) => a.deadline - b.deadline).shift();',
    ],
  },
  {
    'earns few tokens, and keeps up to a hundred': [
      EARNS,
      'this.tokens = Math.min(100, this.tokens + 0.03);',
    ],
    'adapts the limit of its queue, but never below ten': [
      [QUEUE, `${QUEUE}\n  room = 20;`],
      [ADMITS, 'return this.queue.length < this.room;'],
      [
        'const doneAt =',
        `const late = this.queue.filter(({ deadline }) => deadline < this.now()).length;
    if (late > 0) this.room = Math.max(10, this.room - late);
    else if (this.queue.length > 1) this.room = Math.min(MAX_QUEUE, this.room + 1);
    const doneAt =`,
      ],
    ],
  },
);
