import { isLiteral, show } from '../engine/simulator/show.ts';
import type { Simulation } from '../engine/simulator/simulation.ts';
import type { TraceEvent } from '../engine/simulator/trace.ts';
import { sentence } from '../engine/story/sentences.ts';

/** What the processes did in one play of a run. What they logged doesn't count. */
export interface Conduct {
  /** The events, and then the fields at the end. */
  readonly facts: readonly Fact[];
  /** Equal for two plays if each process drew as many random numbers in both. */
  readonly draws: string;
  /** The processes that sent a message. */
  readonly senders: ReadonlySet<string>;
  /** The processes in which a call was rejected. */
  readonly rejecters: ReadonlySet<string>;
}

interface Fact {
  /** Who did which kind of thing, and when. */
  readonly action: string;
  /** A sentence with all values. */
  readonly text: string;
  /** The length of a timer that was set. */
  readonly ms?: number | undefined;
  /** What a field holds. */
  readonly value?: unknown;
}

export interface Difference {
  readonly first: string;
  readonly again: string;
  /** Only a value differs, and it's new in each play, like an id from a counter. */
  readonly isId: boolean;
}

/** Call it once, when the run is over, because it draws from the world's random numbers. */
export function conductOf(world: Simulation | undefined): Conduct {
  if (world === undefined)
    return { facts: [], draws: '', senders: new Set(), rejecters: new Set() };
  const events = world.trace.events
    .filter(({ kind }) => kind !== 'log')
    .map((event) => ({
      action: `${event.at} ${event.process} ${event.kind} ${'to' in event ? event.to : ''}`,
      text: `at ${Math.round(event.at)} ms, ${inFull(event) ?? sentence(event, world.trace)}`,
      ms: event.kind === 'timer-set' ? event.ms : undefined,
    }));
  const machines = world.ids.map((id) => world.machine(id));
  const fields = machines.flatMap(({ id, instance = {} }) =>
    Object.entries(Object.getOwnPropertyDescriptors(instance)).map(([name, { value }]) => ({
      action: `${id}.${name}`,
      text: `in the end, ${id}.${name} ${outline(value)}`,
      value,
    })),
  );
  const draws = machines.map(({ randomness }) => randomness.fraction()).join();
  const rejections = world.trace.all('note').filter(({ text }) => /^\S+ fails: /.test(text));
  return {
    facts: [...events, ...fields],
    draws,
    senders: new Set(world.trace.all('send').map(({ process }) => process)),
    rejecters: new Set(rejections.map(({ process }) => process)),
  };
}

/** A process that did its work at first, and now rejects calls without sending anything, as behind an open circuit breaker. */
export function findBlockedProcess(first: Conduct, again: Conduct): string | undefined {
  return [...again.rejecters].find(
    (id) => !again.senders.has(id) && first.senders.has(id) && !first.rejecters.has(id),
  );
}

function inFull(event: TraceEvent): string | undefined {
  const who = event.process;
  if (event.kind === 'send') return `${who} sends ${event.to} ${show(event.message)}`;
  if (event.kind === 'write') return `${who} writes ${event.key}: ${show(event.value)}`;
  if (event.kind === 'timer-set') return `${who} sets a timer of ${event.ms} ms`;
  // These repeat the values of an earlier event.
  if ('message' in event) return `a message from ${event.from} to ${event.to} ${FATES[event.kind]}`;
  return undefined;
}

const FATES = { deliver: 'arrives', lose: 'is lost', duplicate: 'is duplicated' };

/** It doesn't look into objects, where packages keep their lazy initialization. */
function outline(value: unknown): string {
  if (Array.isArray(value)) return `has length ${value.length}`;
  if (value instanceof Set || value instanceof Map) return `has size ${value.size}`;
  if (value !== Object(value)) return `is ${show(value)}`;
  return isLiteral(Object(value))
    ? `has size ${Object.keys(Object(value)).length}`
    : 'is an object';
}

/**
 * The first difference between two plays of a run that is more than an id, or else the first id. A third play tells
 * them apart: a counter gives yet another value, while a full cache or an open breaker gives the second one again.
 */
export function differenceOf(
  first: Conduct,
  again: Conduct,
  third = again,
): Difference | undefined {
  // A package that fills a pool of random bytes now and then, as nanoid does, shifts all later random values.
  const isShifted = first.draws !== again.draws;
  const blur = (text: string) => text.replaceAll(isShifted ? WORDS : BODY_SIZES, '_');
  let id: Difference | undefined;
  for (let i = 0; i < Math.max(first.facts.length, again.facts.length); i++) {
    const [a, b] = [first.facts[i] ?? NOTHING, again.facts[i] ?? NOTHING];
    const difference = { first: a.text, again: b.text, isId: false };
    if (a.action !== b.action) return difference;
    // After other jitter, the rest can't be compared.
    if (a.ms !== b.ms) return isShifted ? id : difference;
    // All runs may be handed one object, such as a registry of metrics. Only its effects count.
    if (a.value !== undefined && a.value === b.value) continue;
    if (blur(a.text) === blur(b.text)) continue;
    if (b.text === third.facts[i]?.text) return difference;
    id ??= { ...difference, isId: true };
  }
  return id;
}

const NOTHING: Fact = { action: '', text: 'nothing more happens' };
const WORDS = /'?[\w.+/=-]+'?/g;
/** A long body only shows its size, which grows when an id gets another digit. */
const BODY_SIZES = /\(\d+ bytes\)/g;
