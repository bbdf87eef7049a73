// Reads who submitted what in Gradescope's export of submissions: `submission_1001/` folders, and one YAML file.

import { parseAllDocuments } from 'yaml';
import * as v from 'valibot';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { type Item, refuseItem } from './item.ts';

/** What Gradescope doesn't know about a student is empty. */
export interface Submitter {
  readonly name: string;
  /** The university's student number. */
  readonly id: string;
  readonly email: string;
}

export const METADATA = 'submission_metadata.yml';

export function isSubmission(name: string): boolean {
  return /^submission_\d+$/.test(name);
}

/**
 * The submitters, by the name of their folder. A group has several.
 *
 * @throws an error if the file has another shape
 */
export function submittersIn(metadata: Item): ReadonlyMap<string, readonly Submitter[]> {
  const entries = tryToGet(() => {
    // In this schema every value is a string, so a student number keeps its leading zeros.
    const documents = parseAllDocuments(metadata.read().toString(), {
      schema: 'failsafe',
      customTags: [BINARY],
      logLevel: 'error',
    });
    if (documents.length === 0 || documents.some(({ errors }) => errors.length > 0))
      return undefined;
    // An alias shares its value, and nothing here walks through what it repeats, so their number needs no limit.
    const values = documents.map((it) => it.toJS({ maxAliasCount: -1 }));
    const all = v.parse(Metadata, Object.assign({}, ...values));
    return Object.entries(all).map(([folder, submission]) => {
      const submitters = submission[':submitters'].map((it) => ({
        name: it[':name']?.trim() || folder,
        id: it[':sid']?.trim() ?? '',
        email: it[':email']?.trim() ?? '',
      }));
      return [folder, submitters] as const;
    });
  });
  return new Map(
    entries ?? refuseItem(`its ${METADATA} is damaged, so export the submissions again`),
  );
}

/** A text with this tag is in base64. */
const BINARY = {
  tag: '!binary',
  resolve: (text: string) => Buffer.from(text, 'base64').toString(),
};
const Text = v.nullable(v.string());
/** The keys are Ruby's symbols. */
const Metadata = v.record(
  v.string(),
  v.object({
    ':submitters': v.array(v.partial(v.object({ ':name': Text, ':sid': Text, ':email': Text }))),
  }),
);
