// Inspects SQL with regular expressions, without a parser. It separates code from strings and comments, and recognizes
// the statements that the simulation has to refuse, warn about, or treat specially.

/**
 * Rewrites SQL piece by piece. Strings, quoted names and comments go through `mapQuoted`, and the code between them
 * through `mapCode`.
 */
export function mapSql(
  sql: string,
  mapCode: (code: string) => string,
  mapQuoted: (quoted: string, codeBefore: string) => string,
): string {
  let mapped = '';
  let at = 0;
  for (const { 0: quoted, index } of sql.matchAll(QUOTED)) {
    const code = sql.slice(at, index);
    mapped += mapCode(code) + mapQuoted(quoted, code);
    at = index + quoted.length;
  }
  return mapped + mapCode(sql.slice(at));
}

const QUOTED =
  /\be'(?:[^'\\]|\\[^]|'')*'|(?:'[^']*')+|(?:"[^"]*")+|--.*|\/\*[^]*?\*\/|\$([a-z_]\w*|)\$[^]*?\$\1\$/gi;

/** SQL without its strings, quoted names and comments. */
export function codeOf(sql: string): string {
  return sql.replaceAll(QUOTED, ' ');
}

/** Why a process can't send this statement, and what to do instead. */
export function whyRefused(sql: string): string | undefined {
  const code = codeOf(sql);
  return REFUSED.find(([pattern]) => pattern.test(code))?.[1];
}

/** Matches code that reaches beyond its own database. */
const CHANGES_SERVER =
  /(^|;)\s*((create|alter|drop)\s+(database|role|user|group|system|tablespace|subscription)|(drop|reassign)\s+owned|(grant|revoke|comment)\b[^;]*\bon\s+database)\b/i;

const REFUSED: readonly (readonly [RegExp, string])[] = [
  [CHANGES_SERVER, 'it changes the server, and not only the database of the test'],
  [/(^|;)\s*copy\b/i, "COPY can't be simulated. Use INSERT or SELECT"],
  [/(^|;)\s*prepare\s+transaction\b/i, 'a prepared transaction would outlive its run'],
  [/(^|;)\s*(vacuum|analy[sz]e)\b/i, 'the statistics of VACUUM or ANALYZE would outlive their run'],
  [/\bpg_sleep\w*\s*\(/i, 'pg_sleep() takes real time. Use setTimeout'],
  [/\bpg_(cancel|terminate)_backend\s*\(/i, 'it signals a real process. Use statement_timeout'],
];

/** The first thing in some SQL, or among its parameters, that the simulation doesn't do as a real server does. */
export function unsimulatedIn(
  sql: string,
  parameters: readonly (string | null)[] = [],
): string | undefined {
  if (/(^|;)\s*listen\b/i.test(codeOf(sql))) return 'LISTEN (it hears nothing)';
  const [time] = TIME_IN_WORDS.exec(`${sql} '${parameters.join("' '")}'`) ?? [];
  if (time) return `${time} as a time (write now() without quotes)`;
  const [, keyword] = KEYWORD_IN_EXECUTE.exec(sql) ?? [];
  return keyword ? `${keyword} in EXECUTE (write now())` : UNSIMULATED.exec(sql)?.[0];
}

/** The server parses these with its real clock, in code that no catalog can replace. */
const TIME_IN_WORDS = /'\s*(now(\(\))?|today|tomorrow|yesterday)( [\d:]+)?\s*'/i;
const KEYWORD_IN_EXECUTE =
  /\bexecute\b[^;]*[^"\w](current_timestamp|localtimestamp|current_date)\b/i;
const UNSIMULATED =
  /\b(timeofday|gen_random_bytes|gen_salt|uuid_generate_v1\w*|pg_backend_pid|txid_current|pg_current_xact_id)(?=\s*\()|\b(age|uuidv7)\([^,()]+\)|\b(current_time|localtime|xmin|pg_stat_\w+|(transaction|idle_session|deadlock|show\s+\w+)_timeout)\b/i;

/** This pattern and the next two say what may not be cached or reused. A false match only costs time. */
export const READS_CLOCK =
  /\b(now|uuidv7|localtimestamp|current_date|(current|clock|statement|transaction)_timestamp)\b/i;
export const READS_SERVER_STATE =
  /\bpg_(lock|stat|blocking|sequence|try_advisory)|last_value|_seq\b/i;
export const SETS_CUSTOM_SETTING =
  /\bset_config\s*\((?!\s*'\w+')|\b(re)?set\s+(local\s+|session\s+)?"?(?!kata\.)\w+"?\./i;
