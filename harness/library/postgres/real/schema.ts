// SQL that is stored in a schema, such as `default current_timestamp`, would read the real clock. So after the
// migrations, this file rewrites such definitions to use our deterministic stand-ins, and lists what can't be
// simulated.
import type { PgClient } from '../driver.ts';
import { READS_CLOCK, READS_SERVER_STATE, SETS_CUSTOM_SETTING, unsimulatedIn } from '../sql.ts';
import { TIMEOUTS, withStandIns } from './stand-ins.ts';

/** What a schema does that the text of a query doesn't show. */
export interface SchemaFacts {
  /** Whether a view or a function may give other rows as time passes. */
  readonly readsClock: boolean;
  /** Whether a view or a function may give other rows without a commit. */
  readonly readsServerState: boolean;
  readonly setsCustomSetting: boolean;
  /** The names of the functions that may write, in lower case. */
  readonly volatileFunctions: readonly string[];
  readonly hasCommittingProcedure: boolean;
  /** The settings of ALTER DATABASE that our own would hide, as options of the server. */
  readonly settings: string;
  readonly unsimulated: readonly string[];
}

/** Makes defaults, checks, domains, policies, views and functions use the stand-ins for keywords and timeouts. */
export async function adaptSchema(admin: PgClient): Promise<SchemaFacts> {
  await admin.query(DISARM_FUNCTION_TIMEOUTS);
  const { rows } = await admin.query<{ sql: string; is_read: boolean }>(DEFINITIONS);
  for (const { sql } of rows) {
    const adapted = withStandIns(sql);
    if (adapted !== sql) await admin.query(adapted);
  }
  const viewsAndFunctions = rows.filter((row) => row.is_read);
  return {
    readsClock: viewsAndFunctions.some(({ sql }) => READS_CLOCK.test(sql)),
    readsServerState: viewsAndFunctions.some(({ sql }) => READS_SERVER_STATE.test(sql)),
    setsCustomSetting: rows.some(({ sql }) => SETS_CUSTOM_SETTING.test(sql)),
    ...(await readFunctionFacts(admin)),
    settings: (await queryTexts(admin, HIDDEN_SETTINGS)).join(' '),
    unsimulated: [
      ...rows.flatMap(({ sql }) => unsimulatedIn(sql) ?? []),
      ...(await queryTexts(admin, UNSIMULATED)),
    ],
  };
}

/**
 * The facts after a process has changed the schema. Reading a view's definition would wait for the locks of open
 * transactions, so we assume the worst about views, which only costs time.
 */
export async function afterChange(admin: PgClient, before: SchemaFacts): Promise<SchemaFacts> {
  return {
    ...before,
    readsClock: true,
    readsServerState: true,
    ...(await readFunctionFacts(admin)),
  };
}

async function readFunctionFacts(admin: PgClient) {
  return {
    volatileFunctions: await queryTexts(admin, VOLATILE_FUNCTIONS),
    hasCommittingProcedure: (await queryTexts(admin, COMMITTING_PROCEDURES)).length > 0,
  };
}

async function queryTexts(admin: PgClient, sql: string): Promise<string[]> {
  return (await admin.query<{ text: string }>(sql)).rows.map(({ text }) => text);
}

/** The SQL for whether a schema's oid is neither the server's nor ours. */
export const isUserSchemaSql = (schema: string): string =>
  `${schema}::regnamespace::text !~ '^(pg_|information_schema$|kata$)'`;

const USER_FUNCTIONS = `pg_proc where prokind in ('f', 'p') and ${isUserSchemaSql('pronamespace')}
  and prolang in (select oid from pg_language where lanname in ('sql', 'plpgsql'))`;
const VOLATILE_FUNCTIONS = `select lower(proname) as text from ${USER_FUNCTIONS}
  and provolatile = 'v' and prorettype <> 'trigger'::regtype`;
const COMMITTING_PROCEDURES = `select proname as text from ${USER_FUNCTIONS} and prokind = 'p' and prosrc ~* 'commit|rollback'`;
const TIMEOUT = TIMEOUTS.join('|');
/** Renames a function's `SET lock_timeout` and its like to `kata.…`, because the server would count them in real time. */
const DISARM_FUNCTION_TIMEOUTS = `update pg_proc
  set proconfig = array(select regexp_replace(unnest(proconfig), '^(?=(${TIMEOUT})=)', 'kata.'))
  where proconfig::text ~ '${TIMEOUT}'`;
const SETTINGS = `pg_db_role_setting, unnest(setconfig) setting
  where setrole = 0 and setdatabase = (select oid from pg_database where datname = current_database())`;
const HIDDEN_SETTINGS = `select '-c ' || replace(setting, ' ', '') as text from ${SETTINGS} and setting ~* '^(${TIMEOUT}|timezone)='`;

const UNSIMULATED = `
  select format('timeout in the function %s()', proname) as text from ${USER_FUNCTIONS} and concat(proconfig, prosrc) ~* '${TIMEOUT}'
  union all
  select split_part(setting, '=', 1) from ${SETTINGS} and setting ~ '^(transaction|idle_session|deadlock)_timeout='
  union all
  select format('call of your own %s() without its schema', proname) from ${USER_FUNCTIONS} and proname in ('uuidv4', 'uuidv7')
  union all
  select 'row-level security without SET ROLE' from pg_policy`;

/**
 * Lists a statement that recreates each stored definition. `is_read` marks views and functions, which a query can
 * evaluate.
 */
const DEFINITIONS = `
  select format('alter table only %s alter %I set default %s', adrelid::regclass, attname, pg_get_expr(adbin, adrelid)) as sql,
    false as is_read
  from pg_attrdef join pg_attribute on (attrelid, attnum) = (adrelid, adnum)
  union all
  select format('alter domain %s set default %s', oid::regtype, pg_get_expr(typdefaultbin, 0)), false
  from pg_type where typdefaultbin is not null and ${isUserSchemaSql('typnamespace')}
  union all
  select format('alter %s drop constraint %I; alter %1$s add constraint %2$I %3$s',
    case when conrelid > 0 then 'table ' || conrelid::regclass else 'domain ' || contypid::regtype end,
    conname, pg_get_constraintdef(oid)), false
  from pg_constraint where contype = 'c' and coninhcount = 0
  union all
  select format('alter policy %I on %s %s %s', polname, polrelid::regclass,
    'using (' || pg_get_expr(polqual, polrelid) || ')', 'with check (' || pg_get_expr(polwithcheck, polrelid) || ')'), false
  from pg_policy
  union all
  select format('create or replace view %s %s as %s', oid::regclass, 'with (' || array_to_string(reloptions, ',') || ')', pg_get_viewdef(oid)), true
  from pg_class where relkind = 'v' and ${isUserSchemaSql('relnamespace')}
  union all
  select pg_get_functiondef(oid), prorettype <> 'trigger'::regtype from ${USER_FUNCTIONS}`;
