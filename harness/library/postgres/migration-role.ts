/**
 * Confines migrations to the test's scratch database, when the user supplies the server. PostgreSQL's own privileges
 * enforce that, so it holds for any SQL from any driver or program.
 */
import { roleProcedureSql } from './created-roles.ts';
import { connect } from './driver.ts';

/**
 * While `migrate` runs, each new connection to the scratch database has a role that owns nothing else. The role is
 * named like the database. If `migrate` fails, the role is dropped later, together with the database.
 */
export async function withMigrationRole(
  driver: string,
  url: string,
  migrate: () => Promise<void>,
): Promise<void> {
  const name = new URL(url).pathname.slice(1);
  const admin = await connect(driver, url);
  try {
    await admin.query(createRolesSql(name) + roleProcedureSql(name) + superuserDuringDdlSql(name));
    await migrate();
    await admin.query(`drop function kata.switch_role cascade;
      drop procedure kata.create_role;
      alter role session_user in database ${name} reset role;
      ${dropRoles(name)}`);
  } finally {
    await admin.end();
  }
}

/** The sentence to append to a migration's error, if that's about a missing privilege. Some tools wrap it as a `cause`. */
export function adviceOnPrivileges(error: unknown): string {
  if (!(error instanceof Error)) return '';
  if (Reflect.get(error, 'code') !== INSUFFICIENT_PRIVILEGE) return adviceOnPrivileges(error.cause);
  // Unlike the message, the name of the server's function, such as AlterRole, is the same in every language.
  return /role/i.test(Reflect.get(error, 'routine'))
    ? " With a url, that couldn't be undone after the test. Create the role first, and skip the statement if pg_roles has it. Or leave url out."
    : ' With a url, a migration lacks the rights to change more than its own database, so leave url out.';
}

const INSUFFICIENT_PRIVILEGE = '42501';

/** The role `…_ddl` owns what a migration makes. Its member inherits that ownership, but is no superuser. */
const createRolesSql = (name: string) => `
  create role ${name}_ddl superuser;
  create role ${name} bypassrls in role ${name}_ddl;
  alter database ${name} owner to ${name};
  alter role session_user in database ${name} set role = ${name};
  grant all on all sequences in schema kata to ${name};
  alter default privileges for role ${name}_ddl grant all on schemas to ${name};
  alter default privileges for role ${name}_ddl grant all on tables to ${name};
  alter default privileges for role ${name}_ddl grant all on sequences to ${name};
  alter default privileges for role ${name}_ddl grant all on functions to ${name};
  do $$ begin
    if ${HAS_PARAMETER_ACL} then
      ${LOCK_PARAMETER_ACL};
      execute 'grant set on parameter session_replication_role to ${name}';
      grant pg_read_all_data, pg_write_all_data to ${name};
    end if;
  end $$;`;

/** The SQL that removes the roles of the scratch database with this name, if they exist. */
export const dropRoles = (name: string): string => `
  do $$ begin
    if to_regrole('${name}') is null then return; end if;
    if ${HAS_PARAMETER_ACL} then ${LOCK_PARAMETER_ACL}; end if;
    reassign owned by ${name}, ${name}_ddl to session_user;
    drop owned by ${name};
    drop owned by ${name}_ddl;
    drop role ${name}, ${name}_ddl;
  end $$`;

const HAS_PARAMETER_ACL = "to_regclass('pg_parameter_acl') is not null";
/** All grants of a parameter share one row, and test files run in parallel. */
const LOCK_PARAMETER_ACL = 'lock pg_parameter_acl in share row exclusive mode';

/**
 * Makes a migration a superuser for the length of each DDL command, because CREATE EXTENSION and OWNER TO need that.
 * Event triggers switch the role. They don't fire for roles, databases, tablespaces or ALTER SYSTEM, so those stay
 * forbidden. An extension's commands are nested, hence the depth. Triggers fire in the order of their names, so `a_`
 * and `z_` give the rights to the triggers between them, too.
 */
const superuserDuringDdlSql = (name: string) => `
  create function kata.switch_role() returns event_trigger language plpgsql as $$
  declare
    depth int := coalesce(nullif(current_setting('kata.ddl_depth', true), ''), '0');
  begin
    if tg_tag ~ 'OWNED|SUBSCRIPTION' then return; end if;
    if tg_event = 'ddl_command_start' and (depth > 0 or current_user = '${name}') then
      if depth = 0 then set local role ${name}_ddl; end if;
      perform set_config('kata.ddl_depth', (depth + 1)::text, true);
    elsif depth > 0 then
      if depth = 1 then set local role ${name}; end if;
      perform set_config('kata.ddl_depth', (depth - 1)::text, true);
    end if;
  end $$;
  create event trigger a_kata_start on ddl_command_start execute function kata.switch_role();
  create event trigger z_kata_end on ddl_command_end execute function kata.switch_role();
  alter event trigger a_kata_start enable always;
  alter event trigger z_kata_end enable always;`;
