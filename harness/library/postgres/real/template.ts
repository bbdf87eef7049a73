// Undoes the changes that a run has made to the schema. SQL has no general way to reverse an ALTER TABLE, so we keep a
// copy of the whole scratch database, and make the database anew from that template.
import { connect } from '../driver.ts';

/** The name of the template of a scratch database. */
export const templateOf = (database: string): string => `${database}_template`;

/**
 * Replaces the database `to` with a copy of `from`, through a connection to the URL `server`.
 * @throws Error if somebody stays connected to `from`
 */
export async function copyDatabase(
  driver: string,
  server: string,
  { from, to }: { readonly from: string; readonly to: string },
): Promise<void> {
  const admin = await connect(driver, server);
  const oidOf = (name: string) => `(select oid from pg_database where datname = '${name}')`;
  try {
    await admin.query(`drop database if exists ${to} with (force)`);
    await admin.query(`create database ${to} template ${from}`);
    // A copy lacks the privileges on the database itself, and what ALTER DATABASE has set.
    await admin.query(`
      update pg_database set datacl = (select datacl from pg_database where datname = '${from}') where datname = '${to}';
      insert into pg_db_role_setting
        select ${oidOf(to)}, setrole, setconfig from pg_db_role_setting where setdatabase = ${oidOf(from)}`);
  } finally {
    await admin.end();
  }
}
