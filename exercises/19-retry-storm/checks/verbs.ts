// What the rows of a scenario mean. Each lets whole seconds pass, under some load and with some fault.
import { effortFromNow, leap, LEAP_MS, type Run, verbsFor } from '#harness';
import { type Message, requestAt, type YourClient } from './cluster.ts';
import { CALM, type Conditions, hasRecovered, type Load } from './load.ts';

type LoadRun = Run<Message, unknown, Load>;

/** The first word of a row. The invariants choose by it which rows they judge. */
export type VerbName =
  | 'calm'
  | 'pause'
  | 'outage'
  | 'refusals'
  | 'surge'
  | 'recovery'
  | 'silence'
  | 'hours'
  | 'quiet'
  | 'burst'
  | 'loss'
  | 'losses';

const verb = verbsFor<LoadRun>({ timeouts: /\d+(?: and \d+)?/ });

export const verbs = [
  verb('calm for {seconds:number} s', (run, { seconds }) => passSeconds(run, seconds)),

  // The server does nothing, and gets all its messages afterwards.
  verb('pause for {ms:number} ms[, timeouts of {timeouts} ms]', (run, { ms, timeouts }) => {
    run.pause('server', ms);
    passSeconds(run, Math.ceil(ms / 1_000), { timeoutsMs: timeoutsIn(timeouts) });
  }),

  // In an outage, tries time out. Refusals come back at once.
  verb(
    '{fault:outage|refusals} for {seconds:number} s[, {percent:number}% of tries]',
    (run, { fault, seconds, percent = 100 }) => {
      const failsBy = fault === 'outage' ? 'timeout' : 'refused';
      passSeconds(run, seconds, { failing: percent / 100, failsBy });
    },
  ),

  verb(
    'surge for {seconds:number} s, {rate:number} requests a second[, timeouts of {timeouts} ms]',
    (run, { seconds, rate, timeouts }) => {
      passSeconds(run, seconds, { rate, timeoutsMs: timeoutsIn(timeouts) });
    },
  ),

  // Calm, until the system has recovered or the time is up.
  verb('recovery within {most:number} s', (run, { most }) => {
    const { seconds } = run.context;
    const first = seconds.length;
    while (seconds.length < first + most && !hasRecovered(seconds.slice(first)))
      passSeconds(run, 1);
  }),

  verb('silence', drain),

  // There are no requests in that time.
  verb('hours pass, {hours:number} of them', (run, { hours }) => {
    drain(run);
    for (let nth = 0; nth < hours; nth++) leap(run, LEAP_MS.hours);
  }),

  verb('quiet minutes, {minutes:number} of them', (run, { minutes }) => passMinutes(run, minutes)),

  verb('burst of {count:number} requests', (run, { count }) => sendBurst(run, count)),

  verb('loss of one request', (run) => {
    loseMessage(run, 1);
    sendBurst(run, 1);
  }),

  // Only messages to the server get lost.
  verb('losses for {seconds:number} s, 1 in {every:number} messages', (run, { seconds, every }) => {
    for (let nth = every; nth <= seconds * CALM.rate; nth += every) loseMessage(run, nth);
    passSeconds(run, seconds);
    drain(run);
  }),
];

function timeoutsIn(text: string | undefined): readonly number[] {
  return text?.split(' and ').map(Number) ?? CALM.timeoutsMs;
}

/** The requests that succeed together in a quiet minute. */
const QUIET_BATCH = 20;
/**
 * Quiet minutes end early after so many loop iterations and calls of the attempt, or so many events. Only a client that
 * goes through a long list for each request gets there, or one with a very short timer.
 */
const MAX_QUIET = { effort: 50_000_000, events: 200_000 };

/** Lets the usual load succeed for minutes. Its messages would take too long to simulate, so only the client hears of it. */
function passMinutes(run: LoadRun, minutes: number): void {
  const endMs = run.nowMs + minutes * LEAP_MS.minutes;
  const maxLength = run.trace.length + MAX_QUIET.events;
  const effort = effortFromNow();
  const label = `${QUIET_BATCH} requests succeed`;
  while (run.nowMs < endMs && effort() < MAX_QUIET.effort && run.trace.length < maxLength) {
    run.call('client', label, (client: YourClient) => client.succeed(QUIET_BATCH));
    run.runFor((QUIET_BATCH * 1_000) / CALM.rate);
  }
}

/** Makes no new requests, until all old ones have ended, and the server has been idle for a second. */
function drain(run: LoadRun): void {
  do passSeconds(run, 2, { rate: 0 });
  while (run.context.open > 0 || run.context.seconds.at(-1)!.replies > 0);
}

/** Makes so many requests at the same moment, and no others until they have ended. */
function sendBurst(run: LoadRun, count: number): void {
  run.context.conditions = CALM;
  for (let nth = 0; nth < count; nth++) requestAt(run, run.nowMs);
  drain(run);
}

/** Lets whole seconds pass, with requests at even distances. */
function passSeconds(run: LoadRun, seconds: number, changes: Partial<Conditions> = {}): void {
  const load = run.context;
  load.conditions = { ...CALM, ...changes };
  const { rate } = load.conditions;
  for (let second = 0; second < seconds; second++) {
    for (let nth = 0; nth < rate; nth++)
      requestAt(run, run.nowMs + Math.floor((nth * 1_000) / rate));
    run.runFor(1_000);
    load.endSecond();
  }
}

/** Loses the client's nth message from now on. */
function loseMessage(run: LoadRun, nth: number): void {
  const load = run.context;
  const sent = load.seconds.reduce((sum, { requests, retries }) => sum + requests + retries, 0);
  run.setFate('client', 'server', sent + nth, { lose: true });
}
