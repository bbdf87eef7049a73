// The variants in which each example is played. A variant plays the table once for each of its `rounds`, after the rows
// of that round, and all in one cluster. Its `valueSet` puts values like 0, '' and null behind old, new and newer.
// With `isBackwards`, the cells of a row happen from right to left. `9.dora` is a version: counter 9, written by dora.
import type { RegisterVariant } from '../../shared/register/protocols.ts';

/** These catch a client that counts a replica twice, or takes its versions from its clock. */
const FAULTS = ['replies come twice', 'clients rewind their clocks'];

export const VARIANTS: readonly RegisterVariant[] = [
  // As drawn, which makes the simplest counterexample.
  { rounds: [[]] },
  // Twice, to catch what a client keeps from one operation to the next.
  { rounds: [[], []] },
  // Compared as text, 10 comes before 9, and 100 before 99.
  { valueSet: 1, rounds: [['use versions 9.dora 10.dora 11.dora', ...FAULTS], ['use key y']] },
  { valueSet: 2, isBackwards: true, rounds: [['use versions 98.dora 99.dora 100.dora'], []] },
  { valueSet: 4, isBackwards: true, rounds: [FAULTS, ['use key y']] },
];
