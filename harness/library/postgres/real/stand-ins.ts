/** Stand-ins for the server's clock, its UUIDs and its timeouts. They live in the schema `kata`. */
import type { Client } from '../driver.ts';
import { mapSql, unsimulatedIn } from '../sql.ts';

/** The server only stores these, as `kata.lock_timeout` and so on. The simulation counts them in virtual time. */
export const TIMEOUTS = [
  'statement_timeout',
  'lock_timeout',
  'idle_in_transaction_session_timeout',
];

const BEGAN = `kata.clock('kata.began')`;
const NOW = `kata.clock('kata.now')`;
const ROUNDED = `to_timestamp(round(extract(epoch from ${BEGAN})::numeric, digits))`;
const UUID = `kata.uuid('', '4')`;
/** By name: the type and the value. */
const FUNCTIONS = {
  now: ['timestamptz stable', BEGAN],
  transaction_timestamp: ['timestamptz stable', BEGAN],
  statement_timestamp: ['timestamptz stable', NOW],
  clock_timestamp: ['timestamptz stable', NOW],
  gen_random_uuid: ['uuid', UUID],
  uuid_generate_v4: ['uuid', UUID],
  uuidv4: ['uuid', UUID],
  uuidv7: [
    'uuid',
    `kata.uuid(lpad(to_hex((extract(epoch from ${NOW}) * 1000)::int8), 12, '0'), '7')`,
  ],
};
/** SQL calls these without parentheses, or with a precision. */
const KEYWORDS = {
  current_timestamp: ['timestamptz stable', ROUNDED],
  localtimestamp: ['timestamp stable', `${ROUNDED}::timestamp`],
  current_date: ['date stable', `${BEGAN}::date`],
};

/** The SQL that makes the stand-ins. A migration's connection has no clock and no seed, so it gets the epoch and a counter. */
export function standIns(epochMs: number): string {
  const define = (all: Record<string, string[]>, parameters: string) =>
    Object.entries(all).map(
      ([name, [type, value]]) =>
        `create function kata."${name}"(${parameters}) returns ${type} language sql as $$ select ${value} $$;`,
    );
  return `create schema kata;
    grant usage on schema kata to public;
    create sequence kata.uuids;
    create function kata.clock(name text) returns timestamptz stable language plpgsql as $$ begin
      return to_timestamp(coalesce(nullif(current_setting(name, true), ''), '${epochMs}')::float8 / 1000);
    end $$;
    create function kata.uuid(prefix text, version text) returns uuid language plpgsql as $$
    declare
      drawn text := case when current_setting('kata.now', true) is null then nextval('kata.uuids') else random() end;
    begin
      return overlay(overlay(left(prefix || md5(drawn), 32) placing version from 13) placing '8' from 17);
    end $$;
    ${[...define(FUNCTIONS, ''), ...define(KEYWORDS, 'digits int = 6')].join('\n')}`;
}

/** The SQL that sets a session's clock. `now()` is the beginning of the transaction. */
export function setClock(nowMs: number, beganMs = nowMs): string {
  return `set kata.now = ${nowMs}; set kata.began = ${beganMs}`;
}

/** Makes SQL use the stand-ins. They keep their names, and so do the columns of a result. */
export function withStandIns(sql: string): string {
  return mapSql(
    sql,
    (code) =>
      code
        .replaceAll(CALL, (call, schema = '', name: string) =>
          /^function/i.test(schema) ? call : `kata."${name.toLowerCase()}"()`,
        )
        .replaceAll(KEYWORD, (_, name, digits = '()') => `kata."${name.toLowerCase()}"${digits}`)
        .replaceAll(SETTING, '$1kata.$2'),
    (quoted, before) => {
      if (/(set_config|current_setting)\s*\(\s*$/i.test(before)) return withStoredTimeouts(quoted);
      const [tag] = /^\$\w*\$/.exec(quoted) ?? [];
      if (tag === undefined || !/\b(as|do)\s*$/i.test(before)) return quoted;
      return tag + withStandIns(quoted.slice(tag.length, -tag.length)) + tag;
    },
  );
}

export function withStoredTimeouts(settings: string): string {
  return settings.replaceAll(TIMEOUT, 'kata.$1');
}

const namesOf = (all: object) => Object.keys(all).join('|');
const CALL = new RegExp(
  String.raw`(?<![\w.$])((?:function\s+)?(?:\w+\.)?)(${namesOf(FUNCTIONS)})\s*\(\s*\)`,
  'gi',
);
const KEYWORD = new RegExp(
  String.raw`(?<![\w.$]|\bas\s+)(${namesOf(KEYWORDS)})\b(\s*\(\s*\d\s*\))?`,
  'gi',
);
const TIMEOUT = new RegExp(String.raw`(?<![\w.])(${TIMEOUTS.join('|')})\b`, 'gi');
/** Only at the beginning of a statement, because `update … set` may name a column like that. */
const SETTING = new RegExp(
  String.raw`((?:^|;|\bbegin)\s*(?:set|reset|show)\s+(?:local\s+|session\s+)?)${TIMEOUT.source}`,
  'gi',
);

/** What a schema does that the text of a query doesn't show. */
export interface SchemaFacts {
  /** Whether a view or a function may give other rows as time passes. */
  readonly readsClock: boolean;
  readonly unsimulated: readonly string[];
}

/** Makes the defaults, checks, views and functions that a migration has left use the stand-ins. */
export async function adaptSchema(admin: Client): Promise<SchemaFacts> {
  const { rows } = await admin.query<{ sql: string; is_read: boolean }>(DEFINITIONS);
  let readsClock = false;
  for (const { sql, is_read: isRead } of rows) {
    const adapted = withStandIns(sql);
    if (adapted !== sql) await admin.query(adapted);
    readsClock ||= isRead && adapted.includes('kata."');
  }
  return { readsClock, unsimulated: rows.flatMap(({ sql }) => unsimulatedIn(sql) ?? []) };
}

/** The SQL for whether a schema's oid is neither the server's nor ours. */
export const isTheirs = (schema: string): string =>
  `${schema}::regnamespace::text !~ '^(pg_|information_schema$|kata$)'`;

const DEFINITIONS = `
  select format('alter table only %s alter %I set default %s', adrelid::regclass, attname, pg_get_expr(adbin, adrelid)) as sql,
    false as is_read
  from pg_attrdef join pg_attribute on (attrelid, attnum) = (adrelid, adnum)
  union all
  select format('alter table %s drop constraint %I, add constraint %2$I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)), false
  from pg_constraint where contype = 'c' and conrelid > 0 and coninhcount = 0
  union all
  select format('create or replace view %s %s as %s', oid::regclass, 'with (' || array_to_string(reloptions, ',') || ')', pg_get_viewdef(oid)), true
  from pg_class where relkind = 'v' and ${isTheirs('relnamespace')}
  union all
  select pg_get_functiondef(oid), prorettype <> 'trigger'::regtype
  from pg_proc where prokind in ('f', 'p') and ${isTheirs('pronamespace')}
    and prolang in (select oid from pg_language where lanname in ('sql', 'plpgsql'))`;
