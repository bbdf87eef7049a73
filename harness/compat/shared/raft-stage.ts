export * from './raft-fixture.ts';
export {
  /** @deprecated Use `RaftFixture`. */
  RaftFixture as RaftStage,
} from './raft-fixture.ts';
