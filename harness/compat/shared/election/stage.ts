export * from './fixture.ts';
export {
  /** @deprecated Use `ElectionFixture`. */
  ElectionFixture as ElectionStage,
} from './fixture.ts';
