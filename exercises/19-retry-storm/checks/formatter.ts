// How a counterexample is shown: as a diagram of messages (`says`) and states (`stands`), or as a chart of a whole scenario.
import { type Chart, chart, type Formatter } from '#harness';
import type { Message } from './cluster.ts';
import type { Scenario } from './runs.ts';

export const tries: Formatter<Message> = {
  says: {
    request: ({ request, tries }) => `request ${request}${tries > 1 ? `, try ${tries}` : ''}`,
    reply: ({ request }) => `reply to ${request}`,
    refused: ({ request }) => `refusal of ${request}`,
  },
  timeouts(timer) {
    if (timer === '#work') return 'finishes its work';
    return timer.startsWith('#') ? `stops waiting, for request ${timer.slice(1)}` : undefined;
  },
  stands({ fields, sent, got, noted, before }) {
    // The tour sums up a run under load in one figure for each process.
    if ('figure' in noted) return { is: String(noted['figure']) };
    const queue: unknown = fields['queue'];
    if (Array.isArray(queue)) return { is: `${queue.length} in the queue` };
    if (sent?.type === 'request') return { is: `try ${sent.tries} of request ${sent.request}` };
    if (got?.type === 'reply') return { is: `got the reply to request ${got.request}` };
    return 'request' in noted
      ? { ...before, is: `gave up request ${noted['request']}` }
      : undefined;
  },
};

/** Successes, retries and the queue, second by second. The last two are what keeps an outage alive. */
export function chartOf({ seconds, phases }: Scenario): Chart {
  const events = phases
    .filter(({ verb }) => !['calm', 'quiet', 'recovery', 'silence'].includes(verb))
    .map(({ verb, from }) => ({ at: from, label: verb === 'hours' ? 'hours later' : verb }));
  // The scale of successes and retries: the highest rate of requests, up to the 100 a second that the server can handle.
  const most = Math.max(...seconds.map(({ requests }) => Math.min(requests, 100)));
  return chart(
    'Successes, retries and the length of the queue, second by second',
    { from: '0 s', to: `${seconds.length} s`, events },
    [
      { label: 'successes/s', values: seconds.map(({ successes }) => successes), most },
      { label: 'retries/s', values: seconds.map(({ retries }) => retries), most },
      { label: 'queue', values: seconds.map(({ queue }) => queue), most: 10 },
    ],
  );
}
