// The chart that an attendee gets for passing `recovers`: how long an outage lasts after a pause of the server. It judges nothing.
import { achieves, chart } from '#harness';
import { CALM, hasRecovered, isHealthy } from './load.ts';
import { playScenario, type Scenario } from './runs.ts';

/** After a row `recovery`, plays the scenario twice more, with the attendee's code and without it, and charts both. */
export function showsRecovery({ side, phase, phases }: Scenario): void {
  if (phase.verb !== 'recovery') return;
  const rows = phases.map(({ text }) => text);
  const pause = phases.at(-2)!;
  achieves(() => {
    const careless = playScenario('neither', rows, []);
    const { length } = careless.seconds;
    // The judged run ends as soon as it has recovered. This one goes on, so that both fill the axis.
    const yours = playScenario(
      side,
      [...rows.slice(0, -1), `calm for ${length - phase.from} s`],
      [],
    );
    const outage = ({ seconds }: Scenario) => {
      const lasts = seconds.slice(pause.from).findLastIndex((each) => !isHealthy(each)) + 1;
      return hasRecovered(seconds) ? `lasts ${lasts} s` : `still isn't over after ${lasts} s`;
    };
    const successes = (label: string, { seconds }: Scenario) => ({
      label,
      values: seconds.map((second) => second.successes),
      most: Math.max(CALM.rate, ...yours.seconds.map((second) => second.successes)),
    });
    return {
      sentence: `The server pauses for ${phase.from - pause.from} s. With your ${side}, the outage ${outage(yours)}. Without it, the outage ${outage(careless)}.`,
      chart: chart(
        'Successes in each second, with your code and without it',
        { from: '0 s', to: `${length} s`, events: [{ at: pause.from, label: pause.verb }] },
        [successes('successes/s', yours), successes('without it', careless)],
      ),
    };
  });
}
