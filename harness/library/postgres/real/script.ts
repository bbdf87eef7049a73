/** Runs the SQL that `postgres()` got as its `schema` or `seed`, and names the line at which it fails. */
import type { PgClient } from '../driver.ts';
import { adviceOnPrivileges } from '../migration-role.ts';
import { mapSql } from '../sql.ts';

/** @throws Error with the line, unless only the commit fails */
export async function runScript(client: PgClient, option: string, script: string): Promise<void> {
  const sql = mapSql(script, (code) => code.replaceAll(RESTRICT, ''), String);
  // Strings and comments become spaces, so that patterns only match code, and positions stay the same.
  const code = mapSql(sql, String, blank);
  const errorAt = (index: number | undefined, why: string) => {
    const place = index === undefined ? '' : ` in line ${sql.slice(0, index).split('\n').length}`;
    return new Error(`The ${option} of postgres() failed${place}: ${why}`);
  };
  const psqlCommand = PSQL_ONLY_COMMAND.exec(code);
  if (psqlCommand)
    throw errorAt(
      psqlCommand.index,
      `only psql can run ${psqlCommand[0]}. Remove it, or use pg_dump --inserts without --create.`,
    );
  await client.query('set seed = 0');
  let completedStatements = 0;
  client.connection.on('commandComplete', () => completedStatements++);
  // Without a statement of ours at the end, the script's last one would be blamed for a deferred constraint.
  await client.query(`${sql}\n;select`).catch((error: Error & { position?: string }) => {
    // PostgreSQL counts code points, from 1. Only errors of its parser have a position.
    const index = error.position
      ? Array.from(sql)
          .slice(0, Number(error.position) - 1)
          .join('').length
      : statementStarts(code)[completedStatements];
    throw errorAt(index, `${error.message}.${adviceOnPrivileges(error)}`);
  });
}

function statementStarts(code: string): number[] {
  const flat = code.replaceAll(ATOMIC_BODY, blank);
  return [...flat.matchAll(/[^\s;][^;]*/g)].map(({ index }) => index);
}

const blank = (text: string) => ' '.repeat(text.length);
/** pg_dump puts these lines around its output. They only switch psql's other commands off. */
const RESTRICT = /^\\(un)?restrict \w+/gm;
const PSQL_ONLY_COMMAND = /\\\S*|\bcopy(?=\s[^;]*\bfrom\s+stdin\b)/i;
/** The unquoted body of a function, whose semicolons don't end the statement. */
const ATOMIC_BODY = /\bbegin\s+atomic\b[^]*?;\s*end\b/gi;
