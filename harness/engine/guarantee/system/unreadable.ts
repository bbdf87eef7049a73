/**
 * Thrown when a predicate reads something that nobody can see at the moment, such as a table that a migration has
 * locked. An invariant is then judged at the next step at which it can read. `eventually` doesn't hold yet.
 */
export class Unreadable extends Error {
  override readonly name = 'Unreadable';
}
