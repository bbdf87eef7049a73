/** Changes the code of some SQL, and apart from that its strings, quoted names and comments. */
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
export const CHANGES_SERVER =
  /(^|;)\s*((create|alter|drop)\s+(database|role|user|group|system|tablespace|subscription)|(drop|reassign)\s+owned|(grant|revoke|comment)\b[^;]*\bon\s+database)\b/i;

const REFUSED: readonly (readonly [RegExp, string])[] = [
  [CHANGES_SERVER, 'it changes the server, and not only the database of the test'],
  [/(^|;)\s*listen\b/i, "LISTEN can't be simulated. Poll instead"],
  [/(^|;)\s*copy\b/i, "COPY can't be simulated. Use INSERT or SELECT"],
  [/(^|;)\s*prepare\s+transaction\b/i, 'a prepared transaction would outlive its run'],
  [/(^|;)\s*(vacuum|analy[sz]e)\b/i, 'the statistics of VACUUM or ANALYZE would outlive their run'],
  [/\bpg_sleep\w*\s*\(/i, 'pg_sleep() takes real time. Use setTimeout'],
  [/\bpg_(cancel|terminate)_backend\s*\(/i, 'it signals a real process. Use statement_timeout'],
];

/** The first thing in some SQL whose value the simulation doesn't decide. */
export function unsimulatedIn(sql: string): string | undefined {
  return UNSIMULATED.exec(sql)?.[0];
}

const UNSIMULATED =
  /\b(timeofday|gen_random_bytes|gen_salt|uuid_generate_v1\w*|pg_backend_pid|txid_current|pg_current_xact_id)(?=\s*\()|\bage\([^,()]*\)|\b(current_time|localtime|xmin|transaction_timeout|idle_session_timeout)\b|'(now|today)'(?=::)/i;
