// Refuses real I/O in a simulated process. A file, a socket or a real timer answers at a time that no seed controls, so
// the run couldn't be repeated.
import { AsyncResource } from 'node:async_hooks';
import { Runaway } from '../engine/simulator/runaway.ts';
import { culprit, inHandler } from '../engine/simulator/running.ts';
import { packageIn, whereIn } from '../engine/simulator/stack.ts';

/**
 * Fails the running process if its new async resource is real I/O. An async hook mustn't throw, so the error is only
 * constructed. Its constructor registers it with the simulator, which throws it when the handler ends.
 */
export function checkResource(type: string, resource: object): void {
  // A package's own resource only carries a context.
  if (type === 'PROMISE' || resource instanceof AsyncResource) return;
  if (areResourcesAllowed || HARMLESS.has(type)) return;
  // Node's FormData draws its boundary with the randomInt that it found when it loaded.
  if (type === 'RANDOMBYTESREQUEST' && captureCallSite().stack?.includes('at extractBody')) return;
  if (NATIVE_HASH.test(type))
    return void makeRefusal(
      captureCallSite(),
      "a native add-on's thread",
      'Call its synchronous function in tests, or hash with node:crypto or bcryptjs',
    );
  if (!/^(Timeout|Immediate|[A-Z\d_]+)$/.test(type)) return;
  const what = RESOURCES.find(([starts]) => starts.test(type))?.[1] ?? type;
  disarm(resource, makeRefusal(captureCallSite(), what));
}

/** Keeps a refused resource from starting a program or a thread, and from calling back into the process's code. */
function disarm(resource: object, error: Error): void {
  const pin = (key: string, method: () => void) =>
    Reflect.defineProperty(resource, key, { configurable: true, get: () => method, set() {} });
  for (const key of ['oncomplete', 'ondone', 'onchange', '_onTimeout', '_onImmediate'])
    pin(key, () => {});
  for (const key of ['spawn', 'startThread'])
    pin(key, () => {
      throw error;
    });
}

/** Runs a synchronous function of Node's, such as `gzipSync`, which announces a resource although nothing waits. */
export function allowSyncResources<T>(compute: () => T): T {
  const before = areResourcesAllowed;
  areResourcesAllowed = true;
  try {
    return compute();
  } finally {
    areResourcesAllowed = before;
  }
}

let areResourcesAllowed = false;

/** Who is running which line. */
export interface CallSite {
  readonly who: string;
  readonly handler: string;
  readonly stack?: string;
}

export function captureCallSite(): CallSite {
  const site = { who: culprit(), handler: inHandler() };
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = STACK_FRAMES;
  Error.captureStackTrace(site);
  Error.stackTraceLimit = stackTraceLimit;
  return site;
}

/** The error for a wait that the simulation can't end. Its run isn't played again, because it touches the real world. */
export function makeRefusal(site: CallSite, what: string, remedy?: string): Runaway {
  const { who, handler, stack } = site;
  if (stack?.includes('node:internal/modules/esm/load:')) what = 'a module that import() loads';
  remedy ??= packageIn(stack)
    ? 'Turn that part of it off, or stand in for it'
    : 'Do that before fuzz, or replace it with a message, a timer or this.disk';
  return blameSite(
    site,
    `${who} waits for something outside the simulation${handler}: ${what}`,
    remedy,
  );
}

/** The error for the running process, if it has called a function that could change real `data`. */
export function makeDataRefusal(data: string, called: string, remedy: string): Runaway {
  const site = captureCallSite();
  const deed = `${site.who} called ${called}()${site.handler}`;
  return blameSite(site, `${deed}, which was stopped because it could change ${data}`, remedy);
}

function blameSite({ stack }: CallSite, sentence: string, remedy: string): Runaway {
  const from = packageIn(stack);
  const source = from ? ` The package ${from.name} does that at ${from.at}.` : '';
  const at = whereIn(stack);
  return new Runaway(`${sentence}.${source} ${remedy}.`, at === undefined ? 'nowhere' : { at });
}

/**
 * A Blob in memory is read at once, and watching for a stream's end opens nothing. The parser of HTTP is synchronous,
 * and so is zlib in a process (see stand-ins/compression.ts). An open folder announces each wait separately.
 */
const HARMLESS = new Set([
  'BLOBREADER',
  'DIRHANDLE',
  'STREAM_END_OF_STREAM',
  'HTTPINCOMINGMESSAGE',
  'HTTPCLIENTREQUEST',
  'ZLIB',
]);
/** The packages bcrypt and argon2 name their work like this. */
export const NATIVE_HASH = /^(bcrypt|argon2):/;
/** V8's default of ten stack frames would end within Node or a package, before the user's line. */
const STACK_FRAMES = 60;
/** Patterns for Node's types of async resources, each with the words for an error message. */
const RESOURCES = [
  [/^(FS|FILE)/, 'a file that it changes or watches'],
  [/^(HTTP2|JSSTREAM)/, "HTTP/2, which isn't simulated"],
  [/^UDP/, "UDP, which isn't simulated"],
  [/^(TCP|TLS|GETADDR|DNS|QUERY|HTTP)/, 'a real network'],
  [/^(Timeout|Immediate)/, 'a real timer (is this package the first import?)'],
  [/^(SIGN|KEY\w*GEN)REQUEST$/, 'a key or a signature that may be random'],
  [/REQUEST$/, "Node's thread pool"],
  [/^(PROCESS|PIPE|WORKER)/, 'a real process or thread'],
] as const;
