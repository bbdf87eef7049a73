// What the formatters of several exercises need to describe any process: its fields, its disk and its notes.
import { diskAt, type Formatter, NETWORK, type Trace, type TraceEvent } from '#harness';
import type { ProcessView, Seen, Token } from '../../harness/engine/counterexample/formatter.ts';

export type { ProcessView, Seen, Token };

/**
 * The fields of a process. While it's down, these are the `names` that its disk has, as keys or within one record. If
 * the disk is laid out differently, we can't tell what was lost, so the fields stand until the restart.
 */
export function heldFields(
  { fields, disk = new Map(), isDown }: Seen<unknown>,
  names: readonly string[],
): Seen<unknown>['fields'] {
  if (!isDown) return fields;
  const saved = [...disk].flatMap(([key, value]) =>
    !names.includes(key) && value && typeof value === 'object'
      ? Object.entries(value)
      : [[key, value] as const],
  );
  return saved.every(([name]) => names.includes(name))
    ? (Object.fromEntries(saved) as never)
    : fields;
}

/** Whether a shown value occurs anywhere on the disk. If it doesn't, it can't survive a crash, whatever the layout is. */
export function isOnDisk({ disk = new Map() }: Seen<unknown>, shown: string): boolean {
  return JSON.stringify([...disk]).includes(/\w+/.exec(shown)?.[0] ?? '');
}

/** `has 2 votes`, for a field that's a Set or a Map. An attempt may have no such field, which gives ''. */
export function tally(field: unknown, one: string, many = `${one}s`): string {
  const { size } = Object(field);
  return typeof size === 'number' ? `has ${size} ${size === 1 ? one : many}` : '';
}

/** For a game, in which a process needs a description before it has done anything. */
export function withFirstViews<Message extends { readonly type: string }>(
  formatter: Formatter<Message>,
  describe: (process: string) => string,
): Formatter<Message> {
  return {
    ...formatter,
    stands(seen) {
      const { process = NETWORK, before } = seen;
      const isFirst = process !== NETWORK && before.has === undefined;
      return formatter.stands?.(seen) ?? (isFirst ? { is: describe(process) } : undefined);
    },
  };
}

/**
 * The view of a process that only sets the stage for a test, such as `a client`. It sends what servers send, so by its
 * messages it would be drawn with a role or a value that it doesn't have.
 */
export function playedByTest({ sent }: Seen<unknown>, part: string): ProcessView | undefined {
  return sent === undefined ? undefined : { is: '', also: `${part}, played by the test` };
}

/** Whether an event is the note of a process that has won an election or a lease. */
export function isElection(event: TraceEvent): boolean {
  return event.kind === 'note' && 'leads' in Object(event.about);
}

/** Whether an event is the note with which a client begins a write. */
export function beginsWrite(event: TraceEvent): boolean {
  return event.kind === 'note' && Object(event.about).invoked?.op === 'write';
}

/** What a process's events leave on its disk, flushed or not. */
export function diskAfter(events: readonly TraceEvent[]): Readonly<Record<string, unknown>> {
  const [first] = events;
  return first ? diskAt({ events } as Trace, { ...first, index: events.length }) : {};
}
