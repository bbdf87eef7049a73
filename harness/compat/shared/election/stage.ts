// Keeps the old path exercises/shared/election/stage.ts working. Older releases call a fixture a "stage".

export * from './fixture.ts';
export {
  /** @deprecated Use `ElectionFixture`. */
  ElectionFixture as ElectionStage,
} from './fixture.ts';
