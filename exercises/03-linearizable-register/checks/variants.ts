// The variants in which each example is played. A variant plays the table once for each of its `rounds`, after the rows
// of that round, and all in one cluster. Its `valueSet` puts values like 0, '' and null behind old, new and newer.
// With `isBackwards`, the cells of a row happen from right to left. `9.dora` is a version: counter 9, written by dora.
import type { RegisterVariant } from '../../shared/register/protocols.ts';

export const VARIANTS: readonly RegisterVariant[] = [
  // As drawn, which makes the simplest counterexample.
  { rounds: [[]] },
  // Twice, to catch what a client keeps from one operation to the next.
  { rounds: [[], []] },
  // Compared as text, 10 comes before 9, and 100 before 99.
  { valueSet: 1, rounds: [['use versions 9.dora 10.dora 11.dora', 'replies come twice'], []] },
  { valueSet: 2, isBackwards: true, rounds: [['use versions 98.dora 99.dora 100.dora'], []] },
  { valueSet: 4, isBackwards: true, rounds: [['replies come twice'], []] },
  // Versions that get into the wrong order as padded text, or in a comparison that ignores capitals.
  { rounds: [['use versions 999999999999.dora 1000000000000.dora 1000000000001.dora']] },
  { rounds: [['use versions 1.Eve 1.dora 2.dora']] },
];
