// The sentences that tell an attendee how their log broke an invariant, each with the earlier actions that show it.
// `past.log` has the entries that the log should have. The first `written` of them are in the file, and the first `safe`
// are flushed. An entry counts once a client was `told` of it. A hole is a crash's noise before a whole record.
import { diskAt, list, type Trace, type TraceEvent } from '#harness';
import { when } from '../../shared/wording.ts';
import { type Action, DAMAGE } from './actions.ts';
import { type Entry, indexOf, isSame, keyOf, type LogRule, type Past } from './state.ts';
import { abridged, named } from './visible.ts';

type Objection = ReturnType<LogRule>;

/** The sentence for a rewind that the store confirmed before it had cut its file and flushed. `action.to` entries stay. */
export function cutTooEarly(action: Action, past: Past): Objection {
  const undone = past.cut === 'not flushed' ? 'flushed that' : 'changed its file';
  const what = `told ${action.client}${when(action)} that it had removed ${textsOf(past.log.slice(action.to))}`;
  return [`${action.by} ${what}, but hadn't ${undone}. A crash could bring back what's gone.`];
}

/** The sentence for an entry that a client heard of too early. */
export function toldTooEarly(action: Action, past: Past, trace?: Trace): Objection {
  const { by, does, client } = action;
  const entry = named(action.entry ?? '');
  const did =
    does === 'shows'
      ? `showed ${client} ${entry}${when(action)}`
      : `told ${client}${when(action)} that ${entry} was saved`;
  const undone =
    indexOf(past, action) >= past.written
      ? "hadn't written it to the file"
      : hasJustFlushed(action, trace)
        ? 'had written it after the flush, not before'
        : "hadn't flushed it";
  return [`${by} ${did}, but ${undone}. If it crashed now, ${entry} would be gone.`];
}

/** Whether the store has flushed in this very ms, and got no message since. */
function hasJustFlushed({ by, at, index = 0 }: Action, trace?: Trace): boolean {
  const last = trace?.events.findLast(
    (each) =>
      each.process === by &&
      each.index < index &&
      ['flush', 'deliver', 'restart'].includes(each.kind),
  );
  return last?.kind === 'flush' && last.at === at;
}

/** The sentence for a store that reports damage where there is none. */
export function stoppedForNothing(action: Action, past: Past, trace?: Trace): Objection {
  const { log, safe, hasHole } = past;
  const what = `${action.by} reported damage`;
  if (hasHole) {
    const advice = 'With `marksFlushes`, it has to end the log there, and start';
    return [`${what}, but the crash only left a hole in writes that weren't flushed. ${advice}.`];
  }
  for (const entry of log) {
    const joined = joinedLine(entry, action, trace);
    if (joined) return [`${joined}. After a restart, it took that for damage.`];
  }
  if (safe === log.length)
    return [`${what} (${action.where}), but its file is just as it was written.`];
  return [
    `${action.by}'s recover() reported damage, but the crash only tore the last write. Nobody had heard of ${textsOf(log.slice(safe))} yet.`,
  ];
}

/** The sentence for entries that counted, and weren't recovered. */
export function lostEntries(
  action: Action,
  lost: readonly Entry[],
  past: Past,
  trace?: Trace,
): Objection {
  const first = lost[0] as Entry;
  const told = first.told as Action;
  if (past.isDamaged) {
    const isJoined = trace
      ?.all('step')
      .some(({ label }) => label.startsWith(`${DAMAGE} a line break`));
    const why = `its disk had damaged ${isJoined ? 'a line break' : 'the log'}`;
    return [
      `${action.by}'s recover() silently cut off ${textsOf(lost)}, although ${howItWasTold(first)}. That was no torn write: ${why}.`,
      told,
    ];
  }
  const joined = joinedLine(first, action, trace);
  if (joined)
    return [`${joined}. So it couldn't recover it, although ${howItWasTold(first)}.`, told];
  return [`${action.by} lost ${textsOf(lost)}, although ${howItWasTold(first)}.`, told];
}

/** The sentence for an entry that was recovered where there should be another one, or none. */
export function wrongEntry({ by, entries = [] }: Action, position: number, past: Past): Objection {
  const [entry, expected] = [entries[position] as string, past.log[position]];
  // The store had picked this entry's value at random.
  if (expected?.isDrawn && keyOf(entry) === keyOf(expected.text)) {
    return [
      `${by} had drawn ${expected.text}, but its log only says “${named(entry)}”. So it draws another number after every restart.`,
    ];
  }
  const isElsewhereInLog = past.log.some((each) => each !== expected && isSame(each, entry));
  if (expected !== undefined && isElsewhereInLog) {
    const isRepeat = past.log.some(
      ({ text }, i) => text === expected.text && past.log[i + 1] === expected,
    );
    const missed = named(expected.text);
    const why = past.hasHole ? `. ${HOLE_HINT}` : '';
    if (isRepeat)
      return [`${by} recovered ${missed} only once, although it was written twice in a row.`];
    if (!entries.some((each) => isSame(expected, each)))
      return [
        `${by}'s recover() kept ${named(entry)}, but not ${missed}, which came before it${why}.`,
      ];
    const { length } = past.log;
    const count =
      entries.length === length
        ? ''
        : `. It recovered ${entries.length} entries, and its log had ${length}`;
    return [
      `${by} recovered ${named(entry)} as entry ${position + 1}, where ${missed} belongs${count}${why}.`,
    ];
  }
  const [why, ...others] = whyUnexpected(entry, past);
  return [`${by} recovered ${named(entry) || 'an empty entry'}, ${why}.`, ...others];
}

const HOLE_HINT = 'The crash had left a hole there, and a log ends at a hole';

/** Explains an entry that shouldn't be there. */
export function whyUnexpected(entry: string, past: Past): readonly [string, ...Action[]] {
  const { log, removed, isDamaged, leftovers } = past;
  if (isDamaged) return ['although nobody wrote that. Its disk had damaged the line'];
  const gone = removed.findLast((each) => each.text === entry)?.by;
  if (gone !== undefined) return [`although ${gone.client} had removed it${when(gone)}`, gone];
  if (leftovers.includes(entry)) {
    return ['although it had ended its log at a hole before that entry. It never cut off the rest'];
  }
  if (log.some(({ text }) => text === entry)) return ['but it was only written once'];
  if (entry.includes('▒') || entry.includes('\0'))
    return [
      `which nobody wrote. ${past.hasHole ? HOLE_HINT : `A crash tore the write, and left ${entry.includes('▒') ? 'garbage' : 'zeros'}`}`,
    ];
  const torn = entry && log.find(({ text }) => text.startsWith(entry));
  return [torn ? `but that's only the beginning of ${named(torn.text)}` : 'which nobody wrote'];
}

/** How a client heard of an entry: `it had told alice at 70 ms that a=blue was saved`. */
export function howItWasTold({ told, ...entry }: Entry): string {
  const text = named(entry.text);
  const time = when(told ?? {});
  if (told?.does === 'recovers') return `it had recovered ${text}${time}, after the crash before`;
  if (told?.does === 'shows') return `it had shown ${told.client} ${text}${time}`;
  return `it had told ${told?.client}${time} that ${text} was saved`;
}

/** A lost entry may still be in the file, right after a torn one. Says so, with the line that they share. */
function joinedLine({ text }: Entry, { by, index = 0 }: Action, trace?: Trace): string | undefined {
  const isBefore = (each: TraceEvent) => each.process === by && each.index < index;
  const restart = trace?.all('restart').findLast(isBefore);
  const append = trace
    ?.all('append')
    .findLast((each) => isBefore(each) && each.text.includes(text));
  const written = append?.text;
  // A log without line breaks has no lines to share.
  if (restart === undefined || !written?.endsWith('\n')) return undefined;
  const record = written.split('\n').find((line) => line.includes(text)) as string;
  const lines = String(diskAt(trace, restart)['log']).split('\n');
  // A value may be a copy of a record.
  if (lines.includes(record)) return undefined;
  const line = lines.find((each) => each.endsWith(record));
  if (!line) return undefined;
  const tail = line.slice(0, -record.length);
  const earlier = trace?.all('restart').findLast((each) => each.index < (append?.index ?? 0));
  const wasFound = earlier && String(diskAt(trace, earlier)['log']).split('\n').at(-1) === tail;
  const joined = `${by} appended ${named(text)} in the middle of a line: “${named(line)}”`;
  return wasFound
    ? `After recover(), the file still ended in torn text without a line break. Then ${joined}`
    : joined;
}

function textsOf(entries: readonly Entry[]): string {
  return list(abridged(entries.map(({ text }) => text)));
}
