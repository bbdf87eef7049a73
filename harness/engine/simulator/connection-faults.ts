// The faults that only the library's connections can have. 'hang' and 'gateway' lose a message of a connection,
// and differ from a plain loss, which resets the connection, in what the client then sees. In the same way,
// 'database-restart' is a crash of PostgreSQL whose clients get other errors. The library's transports act that out.
import { CODES, type Trace } from './trace.ts';

export const CONNECTION_FAULTS = ['hang', 'gateway', 'database-restart'] as const;
export type ConnectionFaultName = (typeof CONNECTION_FAULTS)[number];

export const GATEWAY_STATUSES = [502, 503, 429] as const;
export type GatewayStatus = (typeof GATEWAY_STATUSES)[number];

/** What a client gets in place of its answer: silence, or a gateway's error. */
export type Symptom = 'hang' | GatewayStatus;

export function faultNameOf(symptom: Symptom): ConnectionFaultName {
  return symptom === 'hang' ? 'hang' : 'gateway';
}

/** The symptoms that the loss of this message can have. A plain message or a Service's request has no connection, so none. */
export function symptomsFor(message: unknown): readonly Symptom[] {
  const { type, $request, $response, $segment, $part, shape, statusText } = Object(message);
  if (($request ?? $response ?? $segment) === undefined) return [];
  // SQL and Redis have a `shape`. A later `$part` of a body comes too late for another status.
  if (shape !== undefined || $part !== undefined) return ['hang'];
  // A rate limiter only refuses a request before the handler has run.
  if (statusText !== undefined) return ['hang', 502, 503];
  if ($request !== undefined && REQUEST_LINE.test(type)) return SYMPTOMS;
  return $segment === undefined ? [] : ['hang'];
}

/** The reason that a trace gives for the lost message. */
export function describeSymptom(symptom: Symptom): string {
  return symptom === 'hang' ? 'the connection hangs' : `a gateway answers ${symptom} instead`;
}

/** The symptom behind the reason for a lost message, unless it was lost in another way. */
export function symptomOf(why: unknown): Symptom | undefined {
  return SYMPTOMS.find((symptom) => describeSymptom(symptom) === why);
}

/** Whether this entry of a trace is the shutdown with which a 'database-restart' begins. */
export function isOrderlyShutdown(trace: Trace, at: number): boolean {
  return trace.codeAt(at) === CODES.crash && Object(trace.dataAt(at)).isOrderly === true;
}

/** The key of a static field that marks the class of a process as a PostgreSQL database. */
export const IS_DATABASE = Symbol('is a database');

/** The key of a static field that marks a process with a real server behind it, whose runs take longer. */
export const IS_REAL_SERVER = Symbol('is a real server');

/** The names of the processes whose classes come from the library's `postgres()`. */
export function databasesIn(processes: Readonly<Record<string, object>>): readonly string[] {
  return Object.keys(processes).filter((id) => IS_DATABASE in processes[id]!);
}

/** The sentence for a test that lists one of these faults where there are no connections. */
export function explainNeedsFuzz(name: ConnectionFaultName): string {
  const targets = {
    hang: 'HTTP and other connections',
    gateway: 'HTTP',
    'database-restart': 'PostgreSQL',
  }[name];
  return `The fault '${name}' strikes ${targets}, which only the library's fuzz simulates, so take it out of faults.`;
}

const SYMPTOMS: readonly Symptom[] = ['hang', ...GATEWAY_STATUSES];
const REQUEST_LINE = /^\S+ \//;

/**
 * How long an end of a connection takes to notice a network partition. A kernel would try for minutes, and most runs
 * would end before it gave up.
 */
export const PARTITION_TIMEOUT_MS = 10_000;
