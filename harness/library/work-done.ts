import type { Run } from '../engine/guarantee/system-run.ts';
import { type AnySystem, refuse } from '../engine/guarantee/system.ts';
import { count } from '../engine/simulator/show.ts';
import { CODES, type Trace } from '../engine/simulator/trace.ts';
import { shorten, wrap } from '../engine/text/wrap.ts';
import { remarks } from './outcome.ts';

interface Method {
  readonly op: string;
  /** By the kind of run, such as `any storm`. */
  readonly counts: Map<string, { calls: number; returned: number }>;
  rejection?: string | undefined;
  /** Its process had a timer running at the end of a run, so the method may be a worker's endless loop. */
  mayLoop?: boolean;
}

interface Server {
  answers: number;
  readonly statuses: Set<string>;
  hasWorked?: boolean;
  /** The first that it has thrown or logged. */
  error?: string | undefined;
}

/** Notices a vacuous pass: a method that never returns, or an HTTP server that only answers with errors. */
export class WorkDone {
  readonly #methods = new Map<string, Method>();
  readonly #servers = new Map<string, Server>();

  add(run: Run, phase: string, hasFaults: boolean): void {
    this.#addCalls(run, [ANY_RUN, phase, ...(hasFaults ? [] : ['any run without faults'])]);
    this.#addAnswers(run.world.trace);
  }

  /**
   * Only warns of what right tests do, too: a backup that refuses all writes, an endless loop, a stub that's always down.
   *
   * @throws RuleBroken otherwise, unless the system says with `sometimes` which work it expects
   */
  judge({ sometimes = {}, eventually }: AnySystem): void {
    const object = (finding: string, mayBeMeant: boolean) => {
      if (mayBeMeant || Object.keys(sometimes).length > 0) remarks.add(`Warning: ${finding}.`);
      else refuse(wrap(`${finding}, so its work was never tested. ${ADVICE}`, 80).join('\n'));
    };
    for (const [id, { answers, statuses, hasWorked, error }] of this.#servers) {
      if (hasWorked || answers < MIN_TRIES) continue;
      const all = [...statuses].toSorted();
      object(
        `${id} answered all ${count(answers)} requests with ${all.join(' or ')}${aside(error)}`,
        error === undefined && all.every((status) => status.startsWith('5')),
      );
    }
    const returning = [...this.#methods.values()].filter(hasReturned).map(({ op }) => op);
    for (const [name, { op, counts, rejection, mayLoop }] of this.#methods) {
      const empty = [...counts].find(([, each]) => each.calls >= MIN_TRIES && each.returned === 0);
      if (empty === undefined) continue;
      const mayBeEndless = rejection === undefined && (mayLoop || eventually !== undefined);
      object(
        `${name} never returned in ${empty[0]}${aside(rejection)}`,
        returning.includes(op) || mayBeEndless,
      );
    }
  }

  #addCalls({ world, history }: Run, kinds: readonly string[]): void {
    for (const { client, op, respondedAt } of history) {
      const name = `${client}.${op}`;
      const method: Method = this.#methods.get(name) ?? { op, counts: new Map() };
      this.#methods.set(name, method);
      for (const kind of kinds) {
        const counts = method.counts.get(kind) ?? { calls: 0, returned: 0 };
        method.counts.set(kind, counts);
        counts.calls++;
        if (respondedAt !== undefined) counts.returned++;
      }
      if (hasReturned(method)) continue;
      method.mayLoop ||= world.machine(client).timers.running().length > 0;
      method.rejection ??= saidBy(client, world.trace).find((text) =>
        text.startsWith(`${op} fails: `),
      );
    }
  }

  #addAnswers(trace: Trace): void {
    const failing = new Map<string, Server>();
    for (let at = 0; at < trace.length; at++) {
      if (trace.codeAt(at) !== CODES.send) continue;
      const message = trace.dataAt(at);
      if (typeof message !== 'object') continue;
      const { type, statusText, $response } = Object(message);
      if ($response === undefined || statusText === undefined) continue;
      const id = trace.processes[trace.whereAt(at)] as string;
      const server: Server = this.#servers.get(id) ?? { answers: 0, statuses: new Set() };
      this.#servers.set(id, server);
      server.hasWorked ||= !NOT_SERVED.test(type);
      if (server.hasWorked) continue;
      server.answers++;
      server.statuses.add(type);
      failing.set(id, server);
    }
    for (const [id, server] of failing)
      server.error ??= saidBy(id, trace).find((text) => /Error\b| throws: /.test(text));
  }
}

function hasReturned({ counts }: Method): boolean {
  return counts.get(ANY_RUN)?.returned !== 0;
}

function saidBy(id: string, trace: Trace): readonly string[] {
  return [...trace.all('note'), ...trace.all('log')]
    .filter(({ process }) => process === id)
    .map(({ text }) => text);
}

function aside(text: string | undefined): string {
  return text === undefined ? '' : ` (${shorten(text.replace(/\n.*/s, ''), 120)})`;
}

const ANY_RUN = 'any run';
/** Fewer calls or requests may all fail by chance. */
const MIN_TRIES = 20;
/** No such route, or a server error. */
const NOT_SERVED = /^(404|405|5\d\d)/;
const ADVICE = "Fix that, or if it's intended, say with sometimes what has to happen instead.";
