// What the rows of an example mean. Only the nodes that a row has a cell for take part in it.
import { restarts, type Run, verbsFor } from '#harness';
import { tells } from '../../shared/deliveries.ts';
import { valuesFor, type Variant, VARIANTS } from '../../shared/variants.ts';
import type { Message } from '../cap-lab.ts';
import { expectOutcome } from './expectations.ts';
import { awaitDeferredWork, operationVerbs, playOperation } from './operation.ts';
import { checkRead } from './read-causes.ts';

interface ExampleContext {
  variant: Variant;
  /** The counter of the version that the next row `at first` gives to old. */
  oldCounter: number;
}

type ExampleRun = Run<Message, unknown, ExampleContext>;

const VALUE_WORDS = ['old', 'new', 'newer'];
const verb = verbsFor<ExampleRun>();

/** In a row `at first`, the version counter of the value new is this far above that of old. */
const NEW_AHEAD_BY = 5;

/** The context for one of the harness's `VARIANTS`, which differ in values, counters, restarts and the order of messages. */
export function exampleContext(nth: number): ExampleContext {
  const variant = { ...VARIANTS[nth]!, values: valuesFor(...VALUE_WORDS)[nth]! };
  // `before` is how far versions have counted before the table begins.
  return { variant, oldCounter: variant.before + 1 };
}

export const exampleVerbs = [
  verb('use plain values', ({ context }) => {
    context.variant = { ...context.variant, values: exampleContext(0).variant.values };
  }),

  verb('use variant {nth:number}', ({ context }, { nth }) => {
    Object.assign(context, exampleContext(nth));
  }),

  // A scripted client, carol, gives each node a value.
  verb('at first', { cells: ['old', 'new'] }, (run, { answers }) => {
    const { oldCounter, variant } = run.context;
    for (const [id, word] of answers) {
      const version = {
        counter: oldCounter + (word === 'old' ? 0 : NEW_AHEAD_BY),
        writer: 'carol',
      };
      const replies = run.held(id, 'carol').length;
      tells(run, 'carol', id, { type: 'store', request: 0, version, value: variant.values[word] });
      awaitDeferredWork(run, () => run.held(id, 'carol').length > replies);
    }
    // When the table is played again in this cluster, carol has to be ahead of all its writes.
    run.context.oldCounter *= 1_000;
  }),

  ...operationVerbs<ExampleRun>(VALUE_WORDS, (run, row) => {
    const { variant } = run.context;
    const operation = playOperation(run, row, variant);
    const expected = variant.values[row.answers.get('client') ?? ''];
    if (operation.op === 'read') checkRead(run.trace, run.history.members, operation, expected);
    expectOutcome(run, operation, row, variant.values);
  }),

  // In some variants, the node restarts twice.
  verb('{who} restarts', (run, { who }) => restarts(run, who, run.context.variant)),
];
