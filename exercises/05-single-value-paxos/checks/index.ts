// What the test file needs from this folder. It has the generators and the assertions, and these files do the rest.
export { isLowestBallot } from './cluster.ts';
export { learnsFromMajority, picksHighestReport } from './knowledge.ts';
export { acceptorAnswers, ballotsAreOrdered, ballotsRise } from './obligations.ts';
export { proposerLearns, proposerProposes } from './obligations.ts';
export type { Action, Past } from './observations.ts';
export { always, protocolsWith } from './protocols.ts';
export { smallCluster } from './small-clusters.ts';
export { failUnlearned, learnsWithin } from './stable-runs.ts';
export { isAbove, isSame, type Paxos } from './state.ts';
export { inWords } from './timed-runs.ts';
export * as why from './why.ts';
