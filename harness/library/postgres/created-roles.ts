/**
 * Lets a migration create roles on a server that the user supplies, and removes them again.
 *
 * The privilege CREATEROLE won't do: up to PostgreSQL 15, it also allows changes to other people's roles, and no catalog
 * says who made a role. So each CREATE ROLE becomes a call of a procedure, which marks the role in the same transaction.
 * A statement that isn't recognized stays as it is, and the server refuses it.
 */
import { mapSql } from './sql.ts';

/** Turns each CREATE ROLE into a call of `kata.create_role`, also in a DO block. Line numbers stay the same. */
export function withRoleCalls(script: string): string {
  const sql = mapSql(script, String, (quoted, before) => {
    const [tag] = /^\$\w*\$/.exec(quoted) ?? [];
    if (tag === undefined || !BEGINS_DO_BLOCK.test(before)) return quoted;
    return tag + withRoleCalls(quoted.slice(tag.length, -tag.length)) + tag;
  });
  // Comments become spaces and quoted text becomes a word, so that the pattern only matches code, at its position.
  const code = mapSql(sql, String, (text) => (/^[-/]/.test(text) ? ' ' : '_').repeat(text.length));
  let rewritten = '';
  let at = 0;
  for (const { 0: statement, 1: keywords = '', 2: name = '', index } of code.matchAll(
    CREATE_ROLE,
  )) {
    const literal = (from: number, { length }: string) =>
      `$kata$${sql.slice(from, from + length)}$kata$`;
    const call = `call kata.create_role(${literal(index + keywords.length, name)}, ${literal(index, statement)})`;
    rewritten += sql.slice(at, index) + call;
    at = index + statement.length;
  }
  return rewritten + sql.slice(at);
}

const BEGINS_DO_BLOCK = /\bdo(\s+language\s+plpgsql)?\s*$/i;
const CREATE_ROLE = /\b(create\s+(?:role|group|user(?!\s+mapping\b))\s+)([^\s;]+)[^;]*/gi;

const MARK = 'Made by a migration of a kata_scratch database, and dropped with the last one.';
const MARKED_ROLES = `pg_roles where shobj_description(oid, 'pg_authid') = '${MARK}'`;

/**
 * The SQL that defines `kata.create_role` for the migration's role. Test files run the same migration in parallel, so a
 * marked role counts as created. If the other file commits it while this one waits, the error is a unique violation.
 */
export const roleProcedureSql = (caller: string): string => `
  create procedure kata.create_role(identifier text, command text)
  language plpgsql security definer set search_path = pg_catalog as $$
  declare
    role_name name := (parse_ident(identifier))[1];
  begin
    execute command;
    execute format('comment on role %I is %L', role_name, '${MARK}');
    if exists (select from pg_auth_members where roleid = identifier::regrole) then
      raise insufficient_privilege using message = format('permission denied to add members to role "%s"', role_name);
    end if;
  exception when duplicate_object or unique_violation then
    if not exists (select from ${MARKED_ROLES} and rolname = role_name) then raise; end if;
  end $$;
  revoke all on procedure kata.create_role from public;
  grant execute on procedure kata.create_role to ${caller};`;

/** Counts connections and not databases, because a scratch database stays for good if its keeper is killed. */
const IS_ANY_TEST_RUNNING = `exists (select from pg_stat_activity
  where datname ~ '^kata_scratch_' and backend_type = 'client backend')`;

/**
 * Drops the marked roles, unless another test is running: its migration may have found a role, and skipped CREATE ROLE.
 * A test that starts meanwhile waits for the lock, because it creates its migration's role first. A role stays if
 * another database has come to depend on it.
 */
export const DROP_CREATED_ROLES = `
  do $$ declare role_name name; begin
    if ${IS_ANY_TEST_RUNNING} or not exists (select from ${MARKED_ROLES}) then return; end if;
    lock pg_authid in share row exclusive mode;
    perform pg_stat_clear_snapshot();
    if ${IS_ANY_TEST_RUNNING} then return; end if;
    for role_name in select rolname from ${MARKED_ROLES} loop
      begin
        execute format('drop role %I', role_name);
      exception when dependent_objects_still_exist then null;
      end;
    end loop;
  end $$`;
