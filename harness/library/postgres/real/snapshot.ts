// Resets the database between runs. After the schema and the seed, each table is copied, and gets a trigger that
// announces writes with a notice. So before a run, only the tables that the last run wrote to have to be emptied and
// refilled. A change to the schema can't be undone that way. An event trigger announces it, and the whole database is
// then replaced (template.ts).
import type { PgClient } from '../driver.ts';
import { isUserSchemaSql } from './schema.ts';

/** The code of the notice that a statement writes to a table. Its message is the table's oid. */
export const WRITES = 'KATA1';
/** The code of the notice or the error that a statement changes the schema. Its message is the command. */
export const CHANGES_SCHEMA = 'KATA2';

interface Table {
  readonly oid: string;
  readonly name: string;
  readonly columns: string;
  /** The tables that TRUNCATE can't leave out: those that refer to it, and its partitions. */
  readonly dependents: readonly string[];
}

/** Puts the sequences and the tables with these oids back as they were. */
export type Restore = (admin: PgClient, written: Iterable<string>) => Promise<unknown>;

/** Switches off a session's triggers and foreign keys, so that it can restore rows exactly, and in any order. */
export const FOR_RESTORING = `set session_replication_role = replica; set search_path = ''`;

/** Copies all rows and sequences, and installs the triggers that announce changes. */
export async function takeSnapshot(admin: PgClient): Promise<Restore> {
  await admin.query(`${FOR_RESTORING}; ${WRITE_TRIGGER}`);
  const tables = new Map<string, Table & { readonly refill: string }>();
  for (const table of (await admin.query<Table & { kind: string }>(TABLES)).rows) {
    const { oid, name, columns, kind } = table;
    const copy = `kata.seed_${oid}`;
    await admin.query(`create table ${copy} as select ${columns} from only ${name};
      create trigger kata_writes before insert or update or delete or truncate on ${name} execute function kata.writes();
      alter table ${name} enable always trigger kata_writes`);
    // Vacuum and new statistics come in real time, and change the order of unsorted rows.
    if (kind === 'r') await admin.query(`alter table ${name} set (autovacuum_enabled = off)`);
    const hasRows = (await admin.query(`select from ${copy} limit 1`)).rows.length > 0;
    const refill = `insert into ${name} (${columns}) overriding system value table ${copy};`;
    tables.set(oid, { ...table, refill: hasRows ? refill : '' });
  }
  let rewind = '';
  for (const { name } of (await admin.query<{ name: string }>(SEQUENCES)).rows) {
    const sql = `select format('select setval(%s, %s, %L);', tableoid, last_value, is_called) as sql from ${name}`;
    rewind += (await admin.query<{ sql: string }>(sql)).rows[0]?.sql;
  }

  const restore: Restore = (client, written) => {
    // A set also visits what's added on the way.
    const oids = new Set(written);
    for (const oid of oids) tables.get(oid)?.dependents.forEach((each) => oids.add(each));
    const all = [...oids].flatMap((oid) => tables.get(oid) ?? []);
    // DELETE would be faster, but the order of unsorted rows would then depend on the gaps that earlier runs have left.
    const truncate = all.length > 0 ? `truncate ${all.map(({ name }) => name).join()};` : '';
    return client.query(truncate + all.map(({ refill }) => refill).join('') + rewind);
  };
  await restore(admin, tables.keys());
  await admin.query(`${announceSchemaChanges('info')}; ${SCHEMA_TRIGGERS}`);
  return restore;
}

const WRITE_TRIGGER = `
  create function kata.writes() returns trigger language plpgsql as $$ begin
    raise info using errcode = '${WRITES}', message = tg_relid;
    return null;
  end $$`;

/** The SQL for the event triggers' function. At the level `exception`, it rolls each change to the schema back. */
const announceSchemaChanges = (level: 'info' | 'exception'): string => `
  create or replace function kata.changes_schema() returns event_trigger language plpgsql as $$ begin
    if tg_event = 'sql_drop' then
      perform from pg_event_trigger_dropped_objects() where original and not is_temporary;
    else
      perform from pg_event_trigger_ddl_commands() where schema_name is distinct from 'pg_temp';
    end if;
    if found then raise ${level} using errcode = '${CHANGES_SCHEMA}', message = tg_tag; end if;
  end $$`;

/** The SQL that turns the announcement into an error. The trigger mustn't fire for this change itself. */
export const FORBID_SCHEMA_CHANGES = `alter event trigger kata_creates disable;
  ${announceSchemaChanges('exception')};
  alter event trigger kata_creates enable always`;

/**
 * Our copies of the tables would stand in the way of a migration that drops or changes a column's type, so they go
 * first. The triggers also fire for a migration that has switched triggers off.
 */
const SCHEMA_TRIGGERS = `
  create function kata.drop_copies() returns event_trigger language plpgsql security definer as $$
  declare copy text; begin
    for copy in select oid::regclass from pg_class where relnamespace = 'kata'::regnamespace and relkind = 'r' loop
      execute 'drop table if exists ' || copy;
    end loop;
  end $$;
  create event trigger kata_types on ddl_command_start
    when tag in ('DROP TYPE', 'ALTER TYPE', 'DROP DOMAIN', 'ALTER DOMAIN', 'DROP COLLATION', 'DROP EXTENSION')
    execute function kata.drop_copies();
  create event trigger kata_creates on ddl_command_end execute function kata.changes_schema();
  create event trigger kata_drops on sql_drop execute function kata.changes_schema();
  alter event trigger kata_types enable always;
  alter event trigger kata_creates enable always;
  alter event trigger kata_drops enable always`;

const TABLES = `
  select oid::text, oid::regclass::text as name, relkind as kind,
    array_to_string(array(select quote_ident(attname) from pg_attribute
      where attrelid = t.oid and attnum > 0 and not attisdropped and attgenerated = '' order by attnum), ',') as columns,
    array(select conrelid::text from pg_constraint where confrelid = t.oid
      union select inhrelid::text from pg_inherits where inhparent = t.oid) as dependents
  from pg_class t where relkind in ('r', 'p') and ${isUserSchemaSql('relnamespace')}`;

const SEQUENCES = `select oid::regclass::text as name from pg_class where relkind = 'S' and ${isUserSchemaSql('relnamespace')}`;
