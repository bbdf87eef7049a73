import fc from 'fast-check';
import { assertProperty } from '../../engine/guarantee/assert-property.ts';

// The `fast-check` of people's own tests. The given guarantees get the same one.
export * from 'fast-check';
export { assertProperty as assert };
export default { ...fc, assert: assertProperty };
