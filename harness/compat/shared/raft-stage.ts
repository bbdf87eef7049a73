// Keeps the old path exercises/shared/raft-stage.ts working. Older releases call a fixture a "stage".

export * from './raft-fixture.ts';
export {
  /** @deprecated Use `RaftFixture`. */
  RaftFixture as RaftStage,
} from './raft-fixture.ts';
