// The schemas of a run that's stored to be played again, in a link, a token or `.kata/last-failure.json`.
import * as v from 'valibot';
import type { Route } from '../../engine/search/route.ts';
import type { Failing } from '../../engine/search/search-result.ts';
import { WholeNumber } from './parse-json.ts';

export const StoredRoute: v.GenericSchema<Route> = v.object({
  system: WholeNumber,
  path: v.array(v.string()),
  isEndless: v.exactOptional(v.boolean()),
});

/** The generated values can be any objects, because only their exercise knows them. */
export const StoredFailing: v.GenericSchema<Failing> = v.looseObject({
  values: v.array(v.array(v.custom<object>((value) => value instanceof Object))),
  runSeed: WholeNumber,
  before: v.array(WholeNumber),
  route: v.exactOptional(StoredRoute),
});
