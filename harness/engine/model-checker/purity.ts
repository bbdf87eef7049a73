// The model checker memoizes each step, which is only sound if a handler depends on nothing but its fields, its disk
// and the event. So after a search, explore.ts has a sample of the steps run a second time here.
import { RuleBroken } from '../simulator/rule-broken.ts';
import { forgetBroken } from '../simulator/running.ts';
import { Runaway } from '../simulator/runaway.ts';
import { messageOf, show } from '../simulator/show.ts';
import type { UntimedEvent } from './exploration.ts';
import type { StepResult, Remembered, StepRunner } from './steps.ts';

/**
 * Checks that handlers are deterministic, by running some steps again. One that differs depends on hidden state, such
 * as a variable outside its class.
 *
 * @throws RuleBroken naming the process, the difference, and the line
 */
export function checkPurity(steps: StepRunner): void {
  for (const remembered of steps.remembered) {
    let again: StepResult | undefined;
    try {
      again = steps.runAgain(remembered.local, remembered.stimulus);
    } catch (error) {
      if (error instanceof Runaway) throw error;
      forgetBroken();
    }
    if (again === undefined || !isSame(steps, again, remembered.ran))
      throw impure(steps, remembered);
  }
}

function isSame({ identities }: StepRunner, a: StepResult, b: StepResult): boolean {
  return a.local === b.local && identities.of(a.happened) === identities.of(b.happened);
}

/**
 * Makes the error for a step that came out differently. It runs the step once more, to find the line that's
 * responsible.
 */
function impure(steps: StepRunner, { local, stimulus, ran }: Remembered): RuleBroken {
  const id = steps.ids[steps.processOf(local)] as string;
  let now;
  try {
    now = steps.runClosely(local, stimulus);
  } catch (error) {
    forgetBroken();
    return new RuleBroken(
      `${id} did the same step twice, and only the second time it threw “${messageOf(error)}”. ${ONLY}`,
      'nowhere',
    );
  }
  const { identities } = steps;
  const before = ran.happened;
  const at = now.happened.findIndex(
    (event, i) => identities.of(event) !== identities.of(before[i] ?? null),
  );
  if (at >= 0 || before.length > now.happened.length) {
    const first = before[at < 0 ? now.happened.length : at];
    const then = at < 0 ? undefined : now.happened[at];
    return nondeterminismError(
      `${id} first ${words(first)}, and then ${words(then)}`,
      now.look.places[at],
    );
  }
  const fields = steps.fieldsOf(ran.local);
  const names = new Set([...Object.keys(fields), ...Object.keys(now.fields)]);
  for (const name of names) {
    if (identities.of(fields[name]) === identities.of(now.fields[name])) continue;
    return nondeterminismError(
      `${id}.${name} came out first as ${show(fields[name])}, and then as ${show(now.fields[name])}`,
      now.look.fieldPlaces.get(name),
    );
  }
  return nondeterminismError(`${id} did two different things`, undefined);
}

function nondeterminismError(difference: string, place: string | undefined): RuleBroken {
  return new RuleBroken(
    `${difference}, in the same step with the same fields. ${ONLY}`,
    place === undefined ? 'nowhere' : { at: place },
  );
}

function words(event: UntimedEvent | undefined): string {
  if (event === undefined) return 'did nothing more';
  switch (event.kind) {
    case 'send':
      return `sent ${show(event.message)} to ${event.to}`;
    case 'note':
      return `noted “${event.text}”`;
    case 'write':
      return `wrote ${show(event.value)} under '${event.key}'`;
    case 'timer-set':
      return `set timer '${event.timer}' to ${event.ms} ms`;
    default:
      return `did a ${event.kind}`;
  }
}

const ONLY =
  'So it depends on something else, such as `this.now()` or a variable outside the class. Keep everything in fields.';
