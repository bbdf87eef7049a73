import { expect, test } from 'vitest';
import { withRoleCalls } from './created-roles.ts';

test('a CREATE ROLE ends at its own semicolon, and keeps its lines', () => {
  const statement = `CREATE USER /* ; */ "a; b"\npassword ';'`;
  expect(withRoleCalls(`select 1; ${statement}; select 2`)).toBe(
    `select 1; call kata.create_role($kata$"a; b"$kata$, $kata$${statement}$kata$); select 2`,
  );
});

test.each([
  "insert into notes values ('create role a'), ($$create role a$$) -- create role a",
  'create user mapping for ada server other',
  'create function f() returns void as $$ create role a $$ language sql',
])('%j stays as it is', (sql) => {
  expect(withRoleCalls(sql)).toBe(sql);
});
