// Runs the attendee's ABD register from exercise 03 as a node of Maelstrom, Jepsen's workbench for distributed
// algorithms. Maelstrom starts several such nodes, exchanges JSON messages with them over stdin and stdout, and checks
// the history of reads and writes for linearizability.
import { randomInt } from 'node:crypto';
import { basename } from 'node:path';
import { createInterface } from 'node:readline';
import * as v from 'valibot';
import { loadExports } from '../../teaching/attempt/load-exports.ts';
import type { Happened } from '../../teaching/scripted/invariants.ts';
import { type Ending, endingIn } from '../../teaching/scripted/client-notes.ts';
import { Host, type Maker, type World } from '../../engine/simulator/host.ts';
import type { Process, ProcessId } from '../../engine/simulator/process.ts';
import { RuleBroken } from '../../engine/simulator/rule-broken.ts';
import { sentToNobody } from '../../engine/simulator/process-names.ts';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { loadAttempt } from '../../workspace/exercises/load-attempt.ts';
import { troubleOf } from '../../workspace/runner/trouble.ts';
import { parseJson } from '../../teaching/attempt/parse-json.ts';

/** A line on stdin or stdout. */
export type MaelstromBody = v.InferOutput<typeof MaelstromBody>;
const MaelstromBody = v.looseObject({
  type: v.string(),
  msg_id: v.optional(v.number()),
  in_reply_to: v.optional(v.number()),
});

export type MaelstromEnvelope = v.InferOutput<typeof MaelstromEnvelope>;
const MaelstromEnvelope = v.object({ src: v.string(), dest: v.string(), body: MaelstromBody });

/** What exercise 03 exports. */
interface Attempt {
  readonly Replica: Maker<Process<never>>;
  readonly AbdRegister: Maker<Register>;
}

type Register = Process<never> & { read(): void; write(value: unknown): void };

/**
 * Plays one node of Maelstrom's workload `lin-kv`, until stdin ends.
 * https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md describes the protocol.
 */
export async function playNode(): Promise<void> {
  const path = findExercise('03').stub;
  const names = ['Replica', 'AbdRegister'];
  const loaded = await loadAttempt(path).catch((error: unknown) => stop('The node', error));
  const exported = await loadExports(async () => loaded, names, basename(path));
  const node = new MaelstromNode(exported as unknown as Attempt);
  createInterface({ input: process.stdin })
    .on('line', (line) => {
      const { value, fault } = parseJson(line, MaelstromEnvelope);
      if (fault === undefined) node.receive(value);
      else process.stderr.write(`A line is no message of Maelstrom's: ${fault}.\n`);
    })
    .on('close', () => process.exit());
}

/**
 * The exercise has only one register, so each key gets processes of its own. Here `n1` is a replica, and
 * `c5@n1` is the client that works for Maelstrom's client c5 on this node. As in the exercise, it isn't a replica.
 */
class MaelstromNode {
  readonly #attempt: Attempt;
  readonly #actors = new Map<string, Actor>();
  #id = '';
  #everyone: readonly ProcessId[] = [];

  constructor(attempt: Attempt) {
    this.#attempt = attempt;
  }

  receive({ src, body }: MaelstromEnvelope): void {
    const { type, key, msg_id: in_reply_to } = body;
    const reply = (answer: MaelstromBody) => this.#send(src, { ...answer, in_reply_to });
    switch (type) {
      case 'init':
        this.#id = body['node_id'] as string;
        this.#everyone = body['node_ids'] as readonly string[];
        return reply({ type: 'init_ok' });
      case 'message': {
        const { from, to, message } = body as unknown as Message;
        return this.#actor(to, key).act((host) => host.receive(message, from));
      }
      case 'read':
      case 'write':
        return this.#actor(`${src}@${this.#id}`, key).ask(body, reply);
      default:
        return reply(failed(NOT_SUPPORTED, `a register has no ${type}`));
    }
  }

  #actor(id: ProcessId, key: unknown): Actor {
    const name = JSON.stringify([id, key]);
    const known = this.#actors.get(name);
    if (known !== undefined) return known;
    const { Replica, AbdRegister } = this.#attempt;
    const maker = id === this.#id ? Replica : AbdRegister;
    const actor = new Actor(id, this.#everyone, maker, (message) =>
      this.#send(nodeOf(message.to), { type: 'message', key, ...message }),
    );
    this.#actors.set(name, actor);
    actor.act((host) => host.build());
    return actor;
  }

  #send(dest: string, body: MaelstromBody): void {
    process.stdout.write(`${JSON.stringify({ src: this.#id, dest, body })}\n`);
  }
}

/** A message between the attendee's processes. */
interface Message {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly message: unknown;
}

/** One of the attendee's processes. Maelstrom never restarts a node, so the disk is only in memory. */
class Actor implements World {
  readonly #host: Host;
  readonly #send: (message: Message) => void;
  readonly #timers = new Map<string, NodeJS.Timeout>();
  /** The current step's effects. They wait for its end, because Node's own functions are refused until then. */
  #effects: (() => void)[] = [];
  #nowMs = 0;
  /** Ends the current operation. */
  #end: ((ending: Ending) => void) | undefined;

  constructor(
    id: ProcessId,
    everyone: readonly ProcessId[],
    maker: Maker<Process<never>>,
    send: (message: Message) => void,
  ) {
    this.#host = new Host(this, id, everyone, maker);
    this.#send = send;
  }

  /** Begins a read or a write for a client of Maelstrom's. */
  ask({ type, value }: MaelstromBody, reply: (answer: MaelstromBody) => void): void {
    if (this.#end !== undefined) return reply(failed(UNAVAILABLE, 'the last operation goes on'));
    this.#end = (ending) => reply(answerTo(type, ending));
    this.act((host) =>
      host.run(`${type}()`, (process) => {
        const register = process as unknown as Register;
        return type === 'read' ? register.read() : register.write(value);
      }),
    );
  }

  /** Runs one handler of the process, and then carries out its effects. */
  act(step: (host: Host) => void): void {
    this.#nowMs = Date.now();
    this.#effects = [];
    try {
      step(this.#host);
    } catch (error) {
      stop(this.#host.id, error);
    }
    for (const effect of this.#effects) effect();
  }

  // ── What the process does to the world ─────────────────────────────────────────────────────────

  send({ id, everyone }: Host, to: ProcessId, message: unknown): void {
    if (!everyone.includes(nodeOf(String(to))))
      throw new RuleBroken(sentToNobody(id, to, everyone));
    this.#effects.push(() => this.#send({ from: id, to, message }));
  }

  setTimer(_: Host, timer: string, ms: number): void {
    const fire = () => this.act((host) => host.timeout(timer));
    this.cancelTimer(_, timer);
    this.#effects.push(() => this.#timers.set(timer, setTimeout(fire, ms)));
  }

  cancelTimer(_: Host, timer: string): void {
    this.#effects.push(() => clearTimeout(this.#timers.get(timer)));
  }

  flush(): void {}

  record({ id }: Host, kind: 'note' | 'log' | 'write' | 'append', data: object): void {
    const event = { kind, process: id, ...data } as Happened;
    if (event.text !== undefined) this.#effects.push(() => console.error(`${id} ${event.text}`));
    const ending = endingIn(event);
    if (ending === undefined) return;
    this.#effects.push(() => {
      this.#end?.(ending);
      this.#end = undefined;
    });
  }

  now(): number {
    return this.#nowMs;
  }

  random(): number {
    return randomInt(2 ** 32) / 2 ** 32;
  }
}

/** Ends the node, because the attendee's code can't go on. Maelstrom shows the last lines when the test is over. */
function stop(id: string, error: unknown): never {
  console.error(`${id} stopped. ${troubleOf(error).sentence}\nNext: npm test 03`);
  process.exit(1);
}

/** The node that a process is on. */
function nodeOf(id: ProcessId): string {
  return id.slice(id.indexOf('@') + 1);
}

function answerTo(type: string, { how, value }: Ending): MaelstromBody {
  if (how !== 'responded') return failed(TIMEOUT, 'gave up');
  if (type === 'write') return { type: 'write_ok' };
  return value === null ? failed(NO_SUCH_KEY, 'nobody has written it') : { type: 'read_ok', value };
}

function failed(code: number, text: string): MaelstromBody {
  return { type: 'error', code, text };
}

/**
 * Maelstrom's error codes. Only `TIMEOUT` leaves open whether the operation happened. The others say that it didn't.
 */
const TIMEOUT = 0;
const NOT_SUPPORTED = 10;
const UNAVAILABLE = 11;
const NO_SUCH_KEY = 20;
