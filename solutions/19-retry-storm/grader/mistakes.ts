import { mistakes } from '#harness';

const LONGEST = 'Math.min(MAX_DELAY_MS, FIRST_DELAY_MS * 2 ** (tries - 1))';
const JITTER = 'return this.random() * longest;';
const SPENDS = `if (this.tokens < 1) return false;
    this.tokens -= 1;
    return true;`;
const EARNS = 'this.tokens = Math.min(MAX_TOKENS, this.tokens + TOKENS_PER_SUCCESS);';
const ADMITS = 'return this.queue.length < MAX_QUEUE;';
const SKIPS = 'this.queue = this.queue.filter(({ deadline }) => doneAt <= deadline);';
const TAKES = 'return this.queue.shift();';

export default mistakes({
  'always waits equally long': {
    edit: [LONGEST, 'FIRST_DELAY_MS'],
    breaks: 'backs-off',
    lesson:
      'A request that has failed ten times will probably fail again. Asking less often gives the server room.',
  },
  'stops doubling at 60 ms': {
    edit: [LONGEST, 'Math.min(60, 10 * 2 ** tries)'],
    breaks: 'backs-off',
    lesson: 'A wait that is much shorter than a timeout hardly lowers the load.',
  },
  'doubles its wait without a limit': {
    edit: [LONGEST, 'FIRST_DELAY_MS * 2 ** (tries - 1)'],
    breaks: 'backs-off',
    lesson:
      "After twenty failures, it waits for hours. The server is back, and the client doesn't notice.",
  },
  'waits over two seconds before its first retry': {
    edit: [JITTER, 'return Math.min(30_000, 1_000 * 2 ** tries) + 1_000 * this.random();'],
    breaks: 'backs-off',
    breaksNoOther: true,
    lesson:
      'After the first failure, tries is already 1. One lost message now costs as much time as twenty tries.',
  },
  'borrows tokens, and waits until its debt is paid': {
    edit: [
      [SPENDS, 'this.tokens -= 1;\n    return true;'],
      [JITTER, 'return this.random() * longest + 100 * Math.max(0, -this.tokens);'],
    ],
    breaks: 'backs-off',
    lesson:
      'That only puts the retries off. In an outage, the debt grows without a limit, and so does the wait of each new request.',
  },
  'doubles by shifting bits': {
    edit: ['FIRST_DELAY_MS * 2 ** (tries - 1)', 'FIRST_DELAY_MS << (tries - 1)'],
    breaks: 'backs-off',
    lesson:
      "A shift has 32 bits. In a long outage it overflows, and the limit doesn't help against a negative number.",
  },
  // https://github.com/googleapis/gax-java/issues/591, about https://github.com/googleapis/gax-java/pull/84
  'retries at once after a timeout': {
    edit: [
      ['delay({ tries }: Failure)', 'delay({ tries, reason }: Failure)'],
      [JITTER, `if (reason === 'timeout') return 1;\n    ${JITTER}`],
    ],
    breaks: 'backs-off',
    lesson:
      "It has waited long enough, so why wait more? Because timeouts are what an overloaded server causes. Google's Java client waited 1 ms here.",
  },
  'backs off without jitter': {
    edit: [JITTER, 'return longest;'],
    breaks: 'jitter',
    isUnsafe: false,
    lesson: 'Clients that fail together wait equally long, and come back together.',
  },
  'adds less than a ms of jitter': {
    edit: [JITTER, 'return longest + this.random();'],
    breaks: 'jitter',
    lesson:
      'That formula is for seconds. Jitter has to be much wider than the time for one request.',
  },
  // https://github.com/ferd/backoff/issues/8
  'applies the limit after the jitter': {
    edit: [
      JITTER,
      'return Math.min(MAX_DELAY_MS, (0.5 + this.random()) * FIRST_DELAY_MS * 2 ** tries);',
    ],
    breaks: 'jitter',
    lesson:
      'At the limit, all waits are equal. Clients that meet at a bottleneck then stay in step for good, as they did with the Erlang library backoff.',
  },
  // https://github.com/awslabs/aws-sdk-rust/issues/1234
  'relies on backoff and jitter': {
    classic: true,
    edit: [SPENDS, 'return true;'],
    breaks: 'recovers',
    keeps: ['backs-off', 'jitter', 'lost-message'],
    lesson:
      "Backoff makes retries later, but not fewer. Each request still has three tries, so the load triples. AWS's Rust client once lost its budget by accident, and only stopped at the limit of tries.",
  },
  'retries only once': {
    edit: [SPENDS, 'return failure.tries < 2;'],
    breaks: 'recovers',
    lesson:
      'A limit for each request multiplies the load, here by two. The server only has room for a quarter more.',
  },
  'refills by the clock, faster than the server has room': {
    edit: [
      ['private tokens = MAX_TOKENS;', 'private tokens = MAX_TOKENS;\n  private filledAt = 0;'],
      [
        SPENDS,
        `this.tokens = Math.min(MAX_TOKENS, this.tokens + (this.now() - this.filledAt) / 40);
    this.filledAt = this.now();
    ${SPENDS}`,
      ],
    ],
    breaks: 'recovers',
    lesson:
      'A clock refills the budget during an outage, too. 80 requests and 25 retries are more than the server can do.',
  },
  'never retries': {
    edit: [SPENDS, 'return false;'],
    breaks: 'lost-message',
    lesson: 'That prevents the storm. But now users see every lost message.',
  },
  // https://github.com/grpc/proposal/pull/27
  'saves tokens without a limit': {
    edit: [EARNS, 'this.tokens += TOKENS_PER_SUCCESS;'],
    breaks: 'budget',
    lesson:
      "A calm day pays for a long storm. A budget has to be about the recent past. The first text of gRPC's design didn't say so.",
  },
  'saves slowly, but without a limit': {
    edit: [EARNS, 'this.tokens += 0.02;'],
    breaks: 'budget',
    lesson: 'Earning less only means that it takes longer to save up for a storm.',
  },
  'saves very slowly without a limit, and refunds a retry that succeeds': {
    edit: [EARNS, 'this.tokens += tries > 1 ? 1 : 0.001;'],
    breaks: 'budget',
    breaksNoOther: true,
    lesson:
      'The refunds pay for lost messages, so it can afford to earn next to nothing. An hour of calm still pays for a storm.',
  },
  'saves without a limit, and waits nearly two seconds before a retry': {
    edit: [
      [EARNS, 'this.tokens += TOKENS_PER_SUCCESS;'],
      [JITTER, 'return Math.min(30_000, 1_000 * 2 ** tries) - 200 * this.random();'],
    ],
    breaks: 'budget',
    breaksNoOther: true,
    lesson: 'Long waits only make the storm begin a few seconds later.',
  },
  'saves without a limit, but too slowly to pay for lost messages': {
    edit: [EARNS, 'this.tokens += 0.0001;'],
    breaks: 'lost-message',
    lesson:
      "Earning less doesn't replace a limit. If one message in 50 is lost, 50 successes have to pay for a retry.",
  },
  'earns a whole retry with each success': {
    edit: ['const TOKENS_PER_SUCCESS = 0.1;', 'const TOKENS_PER_SUCCESS = 1;'],
    breaks: 'budget',
    lesson:
      'That works while the server is down. But if half of the tries still succeed, they pay for retrying all the others.',
  },
  'retries a refusal for free': {
    edit: [SPENDS, `if (failure.reason === 'refused') return true;\n    ${SPENDS}`],
    breaks: 'budget',
    bet: 'A refusal takes the server no time, so retry it without spending a token. Which guarantee does that break?',
    lesson:
      "A refusal says that the server has too much to do. That's the worst moment to triple its load.",
  },
  // https://github.com/aws/aws-sdk-java-v2/pull/5345 and https://github.com/aws/aws-sdk-go-v2/issues/3550
  'never refills its budget': {
    edit: [EARNS, ''],
    breaks: 'lost-message',
    lesson:
      "After the first outage, it never retries again. AWS's Java client had this bug, and it was reported for the Go client, too.",
  },
  'pays for retries that it denies': {
    edit: [SPENDS, 'this.tokens -= 1;\n    return this.tokens >= 0;'],
    breaks: 'lost-message',
    bet: 'Take a token first, and then allow the retry unless the count is below zero. Which guarantee does that break?',
    lesson: 'An outage leaves a debt, which takes many times as long to pay off.',
  },
  'begins with an empty budget': {
    edit: ['private tokens = MAX_TOKENS;', 'private tokens = 0;'],
    breaks: 'lost-message',
    lesson: 'A client that has just started, or only makes a few requests, needs its retries, too.',
  },
  // https://github.com/rust-lang/crates.io/issues/3537
  'works through expired requests': {
    edit: [SKIPS, ''],
    breaks: 'goodput',
    lesson:
      "Their clients have left, and meanwhile the next requests expire. That's what crates.io did after an outage.",
  },
  'queues everything, and works in order': {
    edit: [
      [ADMITS, 'return true;'],
      [SKIPS, ''],
    ],
    breaks: 'goodput',
    keeps: ['bursts'],
    lesson:
      'That is all it takes on a calm day. Under overload, each request waits until its client has given up.',
  },
  'skips only what has already expired': {
    classic: true,
    edit: ['const doneAt = this.now() + workMs;', 'const doneAt = this.now();'],
    breaks: 'goodput',
    lesson:
      "Under overload, the oldest request that hasn't expired is about to. The server is busy all the time, and nearly every reply is a few ms late.",
  },
  'goes by the time in the queue, and not by the deadline': {
    edit: ['({ deadline }) => doneAt <= deadline', '({ arrivedAt }) => doneAt - arrivedAt < 95'],
    breaks: 'goodput',
    lesson: "Only the client knows how long it waits. That's why a request carries its deadline.",
  },
  'skips one request, and then rests': {
    edit: [
      [SKIPS, 'const first = this.queue.shift();'],
      [TAKES, 'return first !== undefined && doneAt <= first.deadline ? first : undefined;'],
    ],
    breaks: 'goodput',
    lesson: 'Hopeless requests come in runs. Go on until you find one that can be finished.',
  },
  'refuses for good once its queue was full': {
    edit: [
      ['queue: Request[] = [];', 'queue: Request[] = [];\n  isFull = false;'],
      [ADMITS, 'this.isFull ||= this.queue.length >= 100;\n    return !this.isFull;'],
    ],
    breaks: 'goodput',
    keeps: ['bounded'],
    lesson:
      'Whatever turns load shedding on needs something that turns it off, even if no request gets in.',
  },
  'trusts deadlines to keep the queue short': {
    edit: [ADMITS, 'return this.now() + (this.queue.length + 1) * workMs <= request.deadline;'],
    breaks: 'bounded',
    bet: 'Instead of counting the queue, admit exactly those requests that the server can finish in time. Which guarantee does that break?',
    lesson: "Clients choose their deadlines, and patient ones fill the server's memory.",
  },
  'has next to no queue': {
    edit: ['const MAX_QUEUE = 50;', 'const MAX_QUEUE = 2;'],
    breaks: 'bursts',
    lesson:
      'It survives every overload. But requests come in bursts on a calm day, too, and a queue is there for those.',
  },
  'lets an adaptive limit sink to 1': {
    edit: [
      ['queue: Request[] = [];', 'queue: Request[] = [];\n  limit = 20;'],
      [ADMITS, 'return this.queue.length < this.limit;'],
      [
        SKIPS,
        `const expired = this.queue.filter(({ deadline }) => deadline < this.now()).length;
    if (expired > 0) this.limit = Math.max(1, this.limit - expired);
    else if (this.queue.length > 1) this.limit = Math.min(MAX_QUEUE, this.limit + 1);
    ${SKIPS}`,
      ],
    ],
    breaks: 'bursts',
    lesson:
      'After a pause, the whole queue has expired, and each of those requests lowers the limit. It only rises while several requests wait, which it no longer allows.',
  },
  'forgets that skipped requests have left': {
    edit: [
      ['queue: Request[] = [];', 'queue: Request[] = [];\n  waiting = 0;'],
      [
        ADMITS,
        'if (this.waiting >= MAX_QUEUE) return false;\n    this.waiting++;\n    return true;',
      ],
      [TAKES, `if (this.queue.length > 0) this.waiting--;\n    ${TAKES}`],
    ],
    breaks: 'any-trouble',
    lesson:
      'Each skipped request keeps its place for ever. In the end, an idle server refuses everything.',
  },
});
