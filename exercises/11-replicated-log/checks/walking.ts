import { type Draw, listOf, type ProcessId, type Trace, type TraceEvent } from '#harness';

// A walk is a list of random moves. Each move makes sense in any state, so a walk that fails can be shortened.

export interface Move<Name extends string> {
  readonly does: Name;
  /** Decides the details, such as the server and the term. */
  readonly seed: number;
}

/** One function for each move, in a new world. It throws if the attempt does something wrong. */
export type Moves<Name extends string> = Readonly<Record<Name, (draw: Draw) => void>>;

export interface Walks<Name extends string> {
  readonly count: number;
  readonly length: number;
  /** A move that's listed twice is twice as likely. */
  readonly mix: readonly Name[];
  readonly begin: (draw: Draw) => Moves<Name>;
}

/** Plays many walks, the same ones each time. @throws what the first failing one throws, once it's shortened */
export function walks<Name extends string>({ count, length, mix, begin }: Walks<Name>): void {
  for (let seed = 1; seed <= count; seed++) {
    const draw = drawFrom(-seed);
    // Each walk has its own favourites. With even odds, nothing would happen five times in a row.
    const own = mix.flatMap((does) => Array<Name>(draw.pick([1, 1, 2, 6])).fill(does));
    const moves = Array.from({ length }, () => moveFrom(own, draw));
    const play = (some: readonly Move<Name>[]) => walk(begin(drawFrom(seed)), some);
    try {
      play(moves);
    } catch (error) {
      if (error instanceof Error && error.name === 'Broken') play(shortened(moves, play));
      throw error;
    }
  }
}

export function walk<Name extends string>(world: Moves<Name>, moves: readonly Move<Name>[]): void {
  for (const { does, seed } of moves) world[does](drawFrom(seed));
}

/** Walks for `given`, which chooses and shortens them itself. */
export function listOfMoves<Name extends string>(maxLength: number, mix: readonly Name[]) {
  return listOf(
    maxLength,
    (draw) => moveFrom(mix, draw),
    ({ does }) => does,
  );
}

function moveFrom<Name extends string>(mix: readonly Name[], draw: Draw): Move<Name> {
  return { does: draw.pick(mix), seed: draw.integer(0, 2 ** 30) };
}

function shortened<Item>(
  items: readonly Item[],
  play: (some: readonly Item[]) => void,
): readonly Item[] {
  let left = items;
  for (const size of [16, 4, 2, 1]) {
    for (let from = left.length - size; from >= 0; from -= size) {
      const fewer = left.toSpliced(from, size);
      try {
        play(fewer);
      } catch {
        left = fewer;
      }
    }
  }
  return left;
}

/** A counter, stirred by the last step of MurmurHash3. */
function drawFrom(seed: number): Draw {
  let counter = seed;
  const integer = (min: number, max: number) => {
    counter = (counter + 0x9e3779b9) | 0;
    let bits = Math.imul(counter ^ (counter >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return min + (((bits ^ (bits >>> 16)) >>> 0) % (max - min + 1));
  };
  return {
    integer,
    pick: <T>(choices: readonly T[]) => choices[integer(0, choices.length - 1)] as T,
    chance: (oneIn) => integer(1, oneIn) === 1,
  };
}

/** A message on its way out or in. */
export type Posted<Message> = Extract<TraceEvent, { kind: 'send' | 'deliver' }> & {
  readonly message: Message;
};

/** One call of a handler, and what came of it. */
export interface Step<Message> {
  readonly trigger: TraceEvent;
  readonly got: Posted<Message> | undefined;
  readonly sent: Posted<Message>[];
  /** Its other effects, and the crash if it ended in one. */
  readonly did: TraceEvent[];
}

/** Each call of the result returns the steps that these processes have taken since the last call. */
export function stepsIn<Message>(
  trace: Trace,
  ids: readonly ProcessId[],
): () => readonly Step<Message>[] {
  let seen = 0;
  return () => {
    const steps: Step<Message>[] = [];
    for (const { events } = trace; seen < events.length; seen++) {
      const event = events[seen] as TraceEvent;
      if (!ids.includes(event.process)) continue;
      if (TRIGGERS.has(event.kind)) {
        const got = event.kind === 'deliver' ? (event as Posted<Message>) : undefined;
        steps.push({ trigger: event, got, sent: [], did: [] });
      } else if (event.kind === 'send') steps.at(-1)?.sent.push(event as Posted<Message>);
      else steps.at(-1)?.did.push(event);
    }
    return steps;
  };
}

const TRIGGERS: ReadonlySet<string> = new Set(['start', 'restart', 'deliver', 'timeout']);
