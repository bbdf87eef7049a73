import { example, given, liveness } from '#harness';
import { backsOff, keepsLimitUnderLoad, spreadsOut } from './checks/delays.ts';
import {
  boundsQueue,
  keepsGoodput,
  failOverBudget,
  recovers,
  retriesLosses,
  servesAny,
  takesBursts,
  triesAgain,
} from './checks/invariants.ts';
import { showsRecovery } from './checks/recovery.ts';
import { playScenario, type Scenario, scenario, faultRows } from './checks/runs.ts';

// No main property: an overload is a trend over many seconds of load, and no single step shows it.

// A scenario is simulated load, row by row. Unless a row says otherwise, the client makes 80 requests a second, and
// each has three tries of 100 ms. Only one side is your code. The other one is careless.

// ── Your delay, while the server is down ─────────────────────────────────────────────────────────

example(
  'backs-off',
  'The more often a request fails, the longer it waits, up to a limit.',
  { points: 10 },
  backsOff('timeout'),
  backsOff('refused'),
  keepsLimitUnderLoad,
);

example(
  'jitter',
  "Clients that fail together don't all retry together.",
  { points: 10 },
  spreadsOut('timeout'),
  spreadsOut('refused'),
);

// ── Your client, and a server that queues every request ──────────────────────────────────────────

example(
  'recovers',
  'After a pause of the server, requests succeed again.',
  { points: 15 },
  scenario(
    'client',
    [recovers, triesAgain, showsRecovery],
    `
    calm for 5 s
    pause for 1000 ms                 a long garbage collection, say
    recovery within 60 s`,
  ),
);

/** The central invariant: while the server fails, the retries of any period are at most 200 plus a fifth of its requests. */
function withinBudget(run: Scenario): void {
  const { seconds, phase } = run;
  if (phase.verb !== 'outage' && phase.verb !== 'refusals') return;
  for (let from = phase.from; from < seconds.length; from++) {
    let [retries, allowed] = [0, 200];
    for (let to = from; to < seconds.length; to++) {
      retries += seconds[to]!.retries;
      allowed += seconds[to]!.requests / 5;
      if (retries > allowed) failOverBudget(run, seconds.slice(from, to + 1), allowed);
    }
  }
}

/** Lets every request succeed for so many minutes, and returns the number of retries in the outage that follows. */
function retriesAfterSaving(minutes: number): number {
  const rows = [`quiet minutes, ${minutes} of them`, 'calm for 1 s', 'outage for 6 s'];
  const { seconds } = playScenario('client', rows, [withinBudget]);
  return seconds.reduce((sum, { retries }) => sum + retries, 0);
}

/**
 * In two hours, even the slowest earner that passes `lost-message` saves up for a storm. They take long to play for a
 * client that keeps a list of its requests, so only one whose savings are still growing gets them.
 */
function savesUp(): void {
  const growth = retriesAfterSaving(10) - retriesAfterSaving(3);
  // A few retries more or less can be chance.
  if (growth > 5) retriesAfterSaving(120);
}

example(
  'budget',
  'While most tries fail, retries add little to the load.',
  { points: 15 },
  scenario(
    'client',
    [withinBudget, triesAgain],
    `
    calm for 2 s
    outage for 20 s                   every try times out
    calm for 2 s
    refusals for 5 s`,
  ),
  savesUp,
  scenario(
    'client',
    [withinBudget],
    `
    calm for 1 s
    outage for 4 s
    hours pass, 24 of them
    outage for 4 s`,
  ),
  scenario(
    'client',
    [withinBudget],
    `
    outage for 30 s, 50% of tries     the other half succeeds`,
  ),
);

example(
  'lost-message',
  'On a calm day, one lost message fails no request, even after an outage.',
  { points: 10 },
  scenario(
    'client',
    [retriesLosses],
    `
    loss of one request
    outage for 10 s
    calm for 15 s
    silence
    loss of one request
    refusals for 3 s
    calm for 15 s
    silence
    loss of one request
    hours pass, 2 of them
    loss of one request
    losses for 20 s, 1 in 50 messages`,
  ),
);

// ── Your server, and a client that retries whenever it can ───────────────────────────────────────

example(
  'goodput',
  "An overload doesn't keep the server from doing useful work.",
  { points: 15 },
  scenario(
    'server',
    [recovers, keepsGoodput],
    `
    calm for 3 s
    pause for 1000 ms
    recovery within 5 s
    surge for 4 s, 200 requests a second
    recovery within 5 s`,
  ),
  scenario(
    'server',
    [recovers, keepsGoodput],
    `
    calm for 1 s
    surge for 3 s, 200 requests a second, timeouts of 50 ms
    recovery within 5 s
    surge for 3 s, 200 requests a second, timeouts of 50 and 1000 ms
    recovery within 5 s`,
  ),
  scenario(
    'server',
    [recovers, keepsGoodput],
    `
    calm for 2 s
    surge for 3 s, 200 requests a second, timeouts of 60000 ms    the queue fills up
    recovery within 5 s`,
  ),
);

example(
  'bounded',
  'At most 100 requests wait in the queue.',
  { points: 5 },
  scenario(
    'server',
    [boundsQueue, servesAny],
    `
    calm for 2 s
    surge for 3 s, 200 requests a second, timeouts of 60000 ms
    calm for 2 s
    pause for 2000 ms                 all that was sent meanwhile arrives at once
    calm for 1 s
    hours pass, 2 of them
    pause for 2000 ms, timeouts of 60000 ms    this time, none of it has expired
    calm for 1 s`,
  ),
);

example(
  'bursts',
  'An idle server takes a burst of eight requests, even after an overload.',
  { points: 10 },
  scenario(
    'server',
    [takesBursts],
    `
    burst of 8 requests
    surge for 2 s, 200 requests a second
    calm for 2 s
    silence
    burst of 8 requests
    pause for 2000 ms
    calm for 2 s
    silence
    burst of 8 requests
    surge for 2 s, 200 requests a second, timeouts of 50 and 1000 ms
    calm for 2 s
    silence
    burst of 8 requests
    hours pass, 2 of them
    burst of 8 requests`,
  ),
);

// ── Generated runs ───────────────────────────────────────────────────────────────────────────────

const forClient = faultRows((draw) =>
  draw.pick([
    `pause for ${draw.integer(2, 10) * 100} ms`,
    `outage for ${draw.integer(1, 5)} s, ${draw.pick([50, 70, 90, 100])}% of tries`,
    `refusals for ${draw.integer(1, 5)} s, ${draw.pick([50, 70, 90, 100])}% of tries`,
  ]),
);

const forServer = faultRows((draw) =>
  draw.pick([
    `pause for ${draw.integer(1, 30) * 100} ms`,
    `surge for 2 s, ${draw.pick([120, 200, 300])} requests a second, timeouts of ${draw.pick([50, 100, 300])} and ${draw.pick([70, 100, 5000])} ms`,
  ]),
);

liveness(
  'any-trouble',
  'Each side recovers from one trouble after another.',
  { points: 10, runs: 5 },
  given(forClient, forServer, (ofClient, ofServer) => {
    const rows = (all: typeof ofClient, seconds: number) => [
      'calm for 1 s',
      ...all.flatMap(({ row }) => [row, `recovery within ${seconds} s`]),
    ];
    playScenario('client', rows(ofClient, 60), [withinBudget, recovers]);
    playScenario('server', rows(ofServer, 5), [boundsQueue, keepsGoodput, recovers]);
  }),
);

// Which hints go with a failure, and what the grader needs besides the points.
import './checks/grading.ts';
