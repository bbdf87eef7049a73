import { Runaway } from '../engine/simulator/runaway.ts';
import { culprit, inHandler } from '../engine/simulator/running.ts';
import { packageIn, whereIn } from '../engine/simulator/stack.ts';

/** Refuses a process's new async resource if it's a file, a socket or a real timer. That's thrown when its handler ends. */
export function checkResource(type: string): void {
  // A Blob in memory is read at once, and watching for a stream's end opens nothing.
  if (isComputing || type === 'BLOBREADER' || type === 'STREAM_END_OF_STREAM') return;
  // Node 24's FormData draws its boundary with the randomInt that it found when it loaded.
  if (type === 'RANDOMBYTESREQUEST' && siteHere().stack?.includes('at extractBody')) return;
  if (/^(Timeout|Immediate|[A-Z\d_]+)$/.test(type))
    refusal(siteHere(), RESOURCES.find(([starts]) => starts.test(type))?.[1] ?? type);
}

/** Runs a synchronous function of Node's, such as `gzipSync`, which announces a resource although nothing waits. */
export function computing<T>(compute: () => T): T {
  const before = isComputing;
  isComputing = true;
  try {
    return compute();
  } finally {
    isComputing = before;
  }
}

let isComputing = false;

/** Who is running which line. */
export interface Site {
  readonly who: string;
  readonly handler: string;
  readonly stack?: string;
}

export function siteHere(): Site {
  const site = { who: culprit(), handler: inHandler() };
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = FRAMES;
  Error.captureStackTrace(site);
  Error.stackTraceLimit = stackTraceLimit;
  return site;
}

/** The error for a wait that the simulation can't end. Its run isn't played again, because it touches the real world. */
export function refusal({ who, handler, stack }: Site, what: string, remedy?: string): Runaway {
  const from = packageIn(stack);
  if (stack?.includes('node:internal/modules/esm/load:')) what = 'a module that import() loads';
  remedy ??= from
    ? (REMEDIES.get(from.name) ?? 'Turn that part of it off, or stand in for it')
    : 'Do that before fuzz, or replace it with a message, a timer or this.disk';
  const advice = from
    ? `The package ${from.name} does that at ${from.at}. ${remedy}.`
    : `${remedy}.`;
  const at = whereIn(stack);
  return new Runaway(
    `${who} waits for something outside the simulation${handler}: ${what}. ${advice}`,
    at === undefined ? 'nowhere' : { at },
  );
}

/** By the names of packages. */
const REMEDIES = new Map([
  ['pg', 'Add a database from postgres() to your processes'],
  ['postgres', 'Only the driver pg is simulated, so use that with a database from postgres()'],
]);
/** The usual ten end within Node or a package, before the caller's line. */
const FRAMES = 60;
/** By Node's names for them. */
const RESOURCES = [
  [/^(FS|FILE)/, 'a file'],
  [/^(TCP|UDP|GETADDR|HTTP)/, 'a real network'],
  [/^(Timeout|Immediate)/, 'a real timer (is this package the first import?)'],
  [/^(SIGN|KEY\w*GEN)REQUEST$/, 'a key or a signature that may be random'],
  [/REQUEST$|^ZLIB$/, "Node's thread pool"],
  [/^(PROCESS|PIPE|WORKER)/, 'a real process or thread'],
] as const;
