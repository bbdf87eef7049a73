// What the test file needs from this folder. It has the generators and the assertions, and these files do the rest.
export { describeEnding, type Ending } from './endings.ts';
export { VALUES } from './long-run.ts';
export { expectReplies } from './moves.ts';
export { checksWith } from './protocol.ts';
export {
  describeStep,
  DISTANT_MS,
  inTwoStores,
  plainerSteps,
  settings,
  withEndings,
} from './runs.ts';
export type { Step } from './runs.ts';
export { lastUpTo, type Read, type Write } from './state.ts';
