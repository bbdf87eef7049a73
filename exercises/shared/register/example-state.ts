// What an example of a replicated register keeps from row to row: the settings of its variant, and which messages are old.
import type { Run, Values } from '#harness';
import type { Typed } from '../../../harness/teaching/scripted/protocol/history.ts';
import { valuesFor } from '../variants.ts';
import { type Version, versionOf } from '../versions.ts';
import type { RegisterContext, RegisterRun } from './exercise.ts';

export interface ExampleContext extends RegisterContext {
  /** The values behind old, new and newer. */
  values: Values;
  /** The versions that the row `at first` gives to old, new and newer. */
  versions: readonly Version[];
  /** Whether the network repeats every reply: at once, and when the client goes on. */
  repeatsReplies: boolean;
  /** Whether a client's clock shows the same time whenever it begins an operation. */
  rewindsClocks: boolean;
  /** Messages that have arrived, or that belong to an earlier operation. */
  readonly oldMessages: Set<unknown>;
  readonly repeatedReplies: Set<unknown>;
}

export type ExampleRun = RegisterRun<ExampleContext> & Pick<Run<Typed>, 'until'>;

export const VALUE_WORDS = ['old', 'new', 'newer'];
export const VALUE_SETS = valuesFor(...VALUE_WORDS);

export function exampleContext(common: RegisterContext): ExampleContext {
  return {
    ...common,
    values: VALUE_SETS[0]!,
    versions: ['1.dora', '2.dora', '3.dora'].map(versionOf),
    repeatsReplies: false,
    rewindsClocks: false,
    oldMessages: new Set(),
    repeatedReplies: new Set(),
  };
}
