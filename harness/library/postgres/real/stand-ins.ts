/**
 * Stand-ins for the server's clock, its UUIDs and its timeouts. Functions are replaced in the scratch database's own
 * catalog, so the server resolves their names. Only keywords and SET, which belong to its grammar, are rewritten.
 */
import { mapSql } from '../sql.ts';

/** The code of the notice that `clock_timestamp()` has been read. Its message is the time in microseconds. */
export const TICKS = 'KATA3';

/** The server only stores these, as `kata.lock_timeout` and so on. The simulation counts them in virtual time. */
export const TIMEOUTS = [
  'statement_timeout',
  'lock_timeout',
  'idle_in_transaction_session_timeout',
];

const timestampOf = (us: string) => `to_timestamp(${us}::float8 / 1000000)`;
const BEGAN = timestampOf(`kata.clock('kata.began')`);
const ROUNDED = `to_timestamp(round(extract(epoch from ${BEGAN})::numeric, digits))`;
const UUID = `kata.uuid('', '4')`;
const STORED_NAME = `case when lower($1) = any ('{${TIMEOUTS}}') then 'kata.' || $1 else $1 end`;
const STORED_VALUE = `real_current_setting(${STORED_NAME}, true)`;
/**
 * The functions to replace, by signature, each with its return type and the SQL for its value. The server's own
 * function stays available with the prefix `real_`.
 */
const FUNCTIONS = {
  'current_setting(text, bool)': [
    'text stable',
    `coalesce(${STORED_VALUE}, real_current_setting($1, $2))`,
  ],
  'current_setting(text)': ['text stable', 'current_setting($1, false)'],
  'set_config(text, text, bool)': ['text', `real_set_config(${STORED_NAME}, $2, $3)`],
  'now()': ['timestamptz stable', BEGAN],
  'transaction_timestamp()': ['timestamptz stable', BEGAN],
  'statement_timestamp()': ['timestamptz stable', timestampOf(`kata.clock('kata.now')`)],
  'clock_timestamp()': ['timestamptz', timestampOf('kata.tick()')],
  'gen_random_uuid()': ['uuid', UUID],
  'uuid_generate_v4()': ['uuid', UUID],
  'uuidv4()': ['uuid', UUID],
  'uuidv7()': ['uuid', `kata.uuid(kata.uuid_time(kata.tick()), '7')`],
};
/** The keywords that read the clock. SQL calls these without parentheses, or with a precision. */
const KEYWORDS = {
  current_timestamp: ['timestamptz stable', ROUNDED],
  localtimestamp: ['timestamp stable', `${ROUNDED}::timestamp`],
  current_date: ['date stable', `${BEGAN}::date`],
};

/** The SQL that makes the stand-ins. A migration's connection has no clock and no seed, so it gets the epoch and a counter. */
export function standIns(epochMs: number): string {
  const define = (signature: string, [type, value]: string[]) =>
    `create function ${signature} returns ${type} language sql as $$ select ${value} $$;`;
  // The server calls a built-in function by its oid, whatever its body is. So CREATE OR REPLACE wouldn't do.
  const functions = Object.entries(FUNCTIONS).map(
    ([signature, definition]) => `do $$ begin
        alter function pg_catalog.${signature} rename to real_${signature.split('(')[0]};
      exception when undefined_function then end $$;
      ${define(`pg_catalog.${signature}`, definition)}`,
  );
  const keywords = Object.entries(KEYWORDS).map(([name, definition]) =>
    define(`kata."${name}"(digits int = 6)`, definition),
  );
  return `create schema kata;
    grant usage on schema kata to public;
    create sequence kata.uuids;
    create sequence kata.published_us minvalue 0;
    grant usage on all sequences in schema kata to public;
    create function kata.clock(name text) returns int8 stable language plpgsql as $$ begin
      return coalesce(nullif(real_current_setting(name, true), '')::int8, ${epochMs * 1_000});
    end $$;
    create function kata.tick() returns int8 language plpgsql as $$ declare us int8; begin
      if ${IS_TICKING} then
        us := greatest(kata.clock('kata.latest'), pg_sequence_last_value('kata.published_us')) + 1;
        raise info using errcode = '${TICKS}', message = real_set_config('kata.latest', us::text, false);
      end if;
      return coalesce(us, kata.clock('kata.now'));
    end $$;
    create function kata.uuid_time(us int8) returns text language plpgsql as $$ begin
      return lpad(to_hex(us / 1000), 12, '0')
        || case when ${IS_TICKING} then lpad(to_hex(us % 1000 * 4096 / 1000), 4, '0') else '' end;
    end $$;
    create function kata.uuid(prefix text, version text) returns uuid language plpgsql as $$
    declare
      drawn text := case when real_current_setting('kata.now', true) is null then nextval('kata.uuids') else random() end;
    begin
      return overlay(overlay(left(prefix || md5(drawn), 32) placing version from 13) placing '8' from 17);
    end $$;
    ${[...functions, ...keywords].join('\n')}
    ${REPLACE_IN_EXTENSIONS};
    ${restartUuids(FIRST_UUID_OF_MIGRATIONS)}`;
}

const IS_TICKING = `real_current_setting('kata.latest', true) <> ''`;
/**
 * An event trigger that also replaces the UUID functions of pgcrypto and uuid-ossp when a migration installs those,
 * because a dump calls them with their schema.
 */
const REPLACE_IN_EXTENSIONS = `
  create function kata.extends() returns event_trigger language plpgsql as $$ declare name text; begin
    for name in select format('%s.%I', pronamespace::regnamespace, proname) from pg_proc
      where proname in ('gen_random_uuid', 'uuid_generate_v4') and probin is not null
    loop
      execute format('create or replace function %s() returns uuid language sql as %L', name, 'select pg_catalog.uuidv4()');
    end loop;
  end $$;
  create event trigger kata_extends on ddl_command_end when tag in ('CREATE EXTENSION') execute function kata.extends()`;

/** A `schema` function counts from here, so that it doesn't shift the seed's UUIDs, which kept runs may name. */
const FIRST_UUID_OF_MIGRATIONS = 1e12;
export const restartUuids = (first: number): string => `alter sequence kata.uuids restart ${first}`;

/** Makes keywords and SET use the stand-ins. The columns of a result keep the keywords' names. */
export function withStandIns(sql: string): string {
  return mapSql(
    sql,
    (code) =>
      code
        .replaceAll(KEYWORD, (_, name, digits = '()') => `kata."${name.toLowerCase()}"${digits}`)
        .replaceAll(SETTING, '$1kata.$2'),
    (quoted, before) => {
      const [tag] = /^\$\w*\$/.exec(quoted) ?? [];
      if (tag === undefined || !/\b(as|do|plpgsql)\s*$/i.test(before)) return quoted;
      return tag + withStandIns(quoted.slice(tag.length, -tag.length)) + tag;
    },
  );
}

/** Renames the timeouts in a connection's options to `kata.…`, so that the server only stores them. */
export function withStoredTimeouts(settings: string): string {
  return settings.replaceAll(TIMEOUT, 'kata.$1');
}

const KEYWORD = new RegExp(
  String.raw`(?<![\w.$]|\bas\s+)(${Object.keys(KEYWORDS).join('|')})\b(\s*\(\s*\d\s*\))?`,
  'gi',
);
const TIMEOUT = new RegExp(String.raw`(?<![\w.])(${TIMEOUTS.join('|')})\b`, 'gi');
/** Only at the beginning of a statement, because `update … set` may name a column like that. */
const SETTING = new RegExp(
  String.raw`((?:^|;|\bbegin)\s*(?:set|reset|show)\s+(?:local\s+|session\s+)?)${TIMEOUT.source}`,
  'gi',
);
