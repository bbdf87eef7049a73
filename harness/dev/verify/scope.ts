// Decides which tests a `npm run verify` runs, and says what that leaves out.
import { plural } from '../../engine/text/plural.ts';
import { type Affected, findAffected } from './affected-tests.ts';
import type { ChangedFiles } from './changed-files.ts';
import { findDependents } from './dependents.ts';
import { SLOW_TIERS, type SlowTier } from './tiers.ts';

export interface Scope {
  /** Ends the sentence "Checking types, lint, format and …". */
  readonly name: string;
  /** The tiers that run beside the quick one. */
  readonly slowTiers: readonly SlowTier[];
  /** Narrows all tiers to these tests. The quick checks of the whole repository still run. */
  readonly affected?: Affected;
  /** Narrows the tests to the `nth` of so many shares (`of`), for machines that run side by side. */
  readonly shard?: { readonly nth: number; readonly of: number } | undefined;
  /** Explains the choice. A command has a line of its own. */
  readonly why?: string;
}

export const ALL: Scope = { name: 'all tests', slowTiers: Object.keys(SLOW_TIERS) as SlowTier[] };
export const QUICK: Scope = { name: 'the quick tests', slowTiers: [] };
export const QUICK_WITH_RECORDS: Scope = {
  ...QUICK,
  slowTiers: ['mutation'],
  why: 'The mutation tests run, too, because they record told.json.',
};

/** The tests that depend on some changes. Where that's unknown, it's all of them. */
export function scopeOfChanges(changes: ChangedFiles | undefined): Scope {
  if (changes === undefined)
    return {
      ...ALL,
      why: `Without git and its history, there's no telling what has changed.\n${ONLY_QUICK}`,
    };
  const { since, changed, files } = changes;
  if (changed.length === 0)
    return {
      ...QUICK,
      why: `Nothing has changed since ${since}.\nTo check the last commit: npm run verify -- --changed HEAD~1`,
    };
  const affected = findAffected(changed, findDependents(files));
  if (affected.unplaced.length > 0)
    return {
      ...ALL,
      why: `There's no telling which tests depend on ${some(affected.unplaced)}.\n${ONLY_QUICK}`,
    };
  const why = `Changed since ${since}: ${some(changed)}.`;
  return { ...ALL, name: 'the tests that depend on the changes', affected, why };
}

/** A test file, from the root of the checkout. */
export interface TestFile {
  readonly file: string;
  readonly tier: SlowTier | 'quick';
}

/** The test files to run. They're dealt out to the shards like cards, tier by tier, so that each gets slow and quick ones. */
export function chooseTests<File extends TestFile>(all: readonly File[], scope: Scope): File[] {
  const { nth, of } = scope.shard ?? { nth: 1, of: 1 };
  return all
    .filter((each) => isInScope(each, scope))
    .toSorted((a, b) => (`${a.tier} ${a.file}` < `${b.tier} ${b.file}` ? -1 : 1))
    .filter((_, i) => i % of === nth - 1);
}

function isInScope({ file, tier }: TestFile, { slowTiers, affected }: Scope): boolean {
  const isAffected = affected?.tests.has(file) ?? true;
  if (tier === 'quick') return isAffected || READS_ALL_FILES.test(file);
  return isAffected && slowTiers.includes(tier);
}

/** A line for each tier that doesn't run whole. */
export function describeLeftOut(all: readonly TestFile[], scope: Scope): readonly string[] {
  const chosen = new Set(chooseTests(all, scope));
  const tiers = (['quick', ...ALL.slowTiers] as const).flatMap((tier) => {
    const files = all.filter((each) => each.tier === tier);
    const { length } = files.filter((each) => !chosen.has(each));
    if (length === 0) return [];
    return tier === 'quick' || length < files.length
      ? `${tier} tests: ${length} of ${plural(files.length, 'file')}`
      : `${tier} tests: ${SLOW_TIERS[tier].what}`;
  });
  const ids = scope.affected?.exercises;
  if (ids === undefined) return tiers;
  return [
    ...tiers,
    `judging the answers and mistakes of other exercises than ${some(ids)}`,
    'judging answers and mistakes in Chromium',
  ];
}

function some(files: readonly string[]): string {
  const more = files.length - MAX_NAMED;
  return files.slice(0, MAX_NAMED).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

const ONLY_QUICK = 'For the quick tests alone: npm run verify';
const MAX_NAMED = 3;
/**
 * The quick tests in these folders always run, because they read documents, decks and sources without naming them, so
 * their dependencies can't be found.
 */
const READS_ALL_FILES = /^(harness\/dev\/checks|slides)\//;
