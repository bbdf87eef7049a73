// What programs need to know about a failure, as fields. Screens and graders read these instead of a report's text, so
// that anybody can reword a sentence without breaking them.

export const FAILURE_KINDS = [
  'violated',
  'stuck',
  'to do',
  'not decided',
  // The remaining kinds all have the verdict `error`. The last is for errors that no screen treats specially.
  'syntax error',
  'unusable file',
  'undefined name',
  'exception',
  'hang',
  'error',
] as const;

/** The kind of a failure, with the details that only the code which noticed it can know. */
export interface FailureDiagnosis {
  readonly kind: (typeof FAILURE_KINDS)[number];
  /** The name that's undefined, the class of the exception, or the part that's still to do, such as `step 2`. */
  readonly name?: string | undefined;
  /** The parser's own words for a syntax error, such as `Unexpected token`. */
  readonly complaint?: string | undefined;
  /** Whether the sentence ends with a command that helps, so that a screen needn't suggest one. */
  readonly hasRemedy?: boolean | undefined;
  /** Whether the file is only unusable here, because this host lacks something that Node 26 has. */
  readonly isHostsFault?: boolean | undefined;
}

export interface FailureFacts extends FailureDiagnosis {
  /** The promise that the run breaks, as the report's heading states it. */
  readonly promise: string;
  /** What happened, in one line. */
  readonly sentence: string;
  /** The code that threw, can't be read or is still to do, or else the assertion that failed. */
  readonly location?: FailureLocation | undefined;
  /**
   * The index of the blamed event in the trace: the one that broke the promise, or in a stuck run the one after which
   * progress was due. It's always the last mark, where pictures open and where the search for suspects begins.
   */
  readonly event?: number | undefined;
}

export interface FailureLocation {
  readonly file: string;
  readonly line: number;
  readonly column?: number | undefined;
}

/** Splits a position as stack traces write it, such as `clock.ts:3:1`. Undefined if it has no line. */
export function parseLocation(where = ''): FailureLocation | undefined {
  const [, file, line, column] = /^(.+?):(\d+)(?::(\d+))?$/.exec(where) ?? [];
  if (file === undefined) return undefined;
  return { file, line: Number(line), ...(column && { column: Number(column) }) };
}

/** A result with its report as text, which is empty if nothing has failed. */
export interface ReportedResult {
  readonly story: string;
  readonly failure?: FailureFacts | undefined;
}

/** The facts of a result's failure. If nothing has failed, their sentence is empty. */
export function failureFactsOf({ failure, story }: ReportedResult): FailureFacts {
  return failure ?? recoverFacts(story);
}

/**
 * Recovers the facts from a report's text, which is all that there is in the grades of older releases, and in what a
 * laptop shows to a room. A hang is the only kind that their readers ask for, so all others count as `error`.
 */
function recoverFacts(story: string): FailureFacts {
  const [heading = '', paragraph = ''] = story.split('\n\n');
  const [place = '', where] = /\n +at (.+:\d+)$/.exec(paragraph) ?? [];
  const sentence = paragraph.replace(place, '').replaceAll(/\s+/g, ' ').trim();
  return {
    kind: sentence.startsWith('This never finished, so we stopped it.') ? 'hang' : 'error',
    promise: heading.trim().split(/\s+/).slice(2).join(' '),
    sentence,
    location: parseLocation(where),
  };
}
