// The library's `redis()`, and the entry to this folder. In a run, a client's bytes cross the simulated TCP, and reach
// a session (session.ts) of the run's instance (instance.ts). That passes them on to a real redis-server (store.ts).
import { refuse } from '../../engine/system/system.ts';
import { IS_REAL_SERVER } from '../../engine/simulator/connection-faults.ts';
import type { Machine } from '../../engine/simulator/machine.ts';
import { Process, type ProcessId } from '../../engine/simulator/process.ts';
import { running } from '../../engine/simulator/running.ts';
import { startMs } from '../stand-ins/start-date.ts';
import { TcpNetwork } from '../tcp/network.ts';
import { findRefusedName, mayBlock, SETS_REAL_DEADLINE, whyRefused } from './commands.ts';
import { isFamiliar } from './dialect.ts';
import { RedisInstance } from './instance.ts';
import { PERSISTENCE } from './persistence.ts';
import { type Command, fromBytes, nameCommand, toBytes, type RespValue } from './resp.ts';
import { RedisStore, type Snapshot } from './store.ts';
import { contextOf } from './virtual-time.ts';
import { checkKnown, checkOptionNames } from '../../engine/simulator/known-names.ts';

type Words = readonly (string | number)[];

export interface RedisOptions {
  /** The commands that make the data with which each run begins, such as `[['SET', 'stock', 5]]`. */
  readonly seed?: readonly Words[] | undefined;
  /**
   * What survives a crash. `rdb` is Redis's default: a snapshot that's minutes old. `aof` loses the last second,
   * `aof-always` nothing, and `none` everything.
   */
  readonly persistence?: 'rdb' | 'aof' | 'aof-always' | 'none' | undefined;
}

/** Redis, as invariants see it. */
export interface Redis extends Process {
  /** The reply to a command that only reads, as in `call('GET', 'stock')`. While Redis is down, it reads what was saved. */
  // oxlint-disable-next-line typescript/no-explicit-any
  call<Reply = any>(...command: Words): Reply;
}

/**
 * Starts a real redis-server, and resolves with its class for the `processes` of `fuzz`. Other processes reach it with
 * any client. The server is removed by `stop()`, or when Node ends.
 */
export async function redis(
  options: RedisOptions = {},
): Promise<(new () => Redis) & { stop(): Promise<void> }> {
  if (options !== Object(options))
    refuse('redis() starts a server of its own, so it takes no address.');
  checkOptionNames(options, ['seed', 'persistence']);
  const { seed = [], persistence = 'rdb' } = options;
  checkKnown('persistence', [persistence], PERSISTENCE);
  if (!Array.isArray(seed) || !seed.every(Array.isArray))
    refuse("seed is a list of commands, as in redis({ seed: [['SET', 'stock', 5]] }).");
  const store = await RedisStore.create();
  let seeded: Seeded;
  try {
    seeded = runSeed(store, seed.map(commandOf));
  } catch (error) {
    await store.stop();
    throw error;
  }
  let instance: RedisInstance | undefined;

  return class RedisProcess extends Process {
    static readonly [IS_REAL_SERVER] = true;
    static stop = () => store.stop();

    override start(): void {
      const network = TcpNetwork.current;
      const machine = running.host as Machine;
      if (network === undefined)
        refuse("A real Redis can't be copied for model checking, so use fuzz.");
      if (instance?.network !== network) {
        if (seeded.atMs !== startMs) seeded = runSeed(store, seed.map(commandOf));
        instance = new RedisInstance(store, machine, network, persistence, seeded.data);
      }
      if (instance.machine !== machine) refuse(`${this.id} needs a call of redis() of its own.`);
      network.addStore(machine, { port: USUAL_PORT });
      instance.listen();
    }

    receive(_: unknown, from: ProcessId): void {
      refuse(`${from} sent ${this.id} a plain message, but Redis only answers its clients.`);
    }

    call<Reply>(...command: Words): Reply {
      return plainValueOf(instance!.read(commandOf(command)), 'call()') as Reply;
    }
  };
}

/** The data of a seed. Its deadlines count from the date at which it ran, so each date needs its own. */
interface Seeded {
  readonly atMs: number;
  readonly data: Snapshot;
}

function runSeed(store: RedisStore, commands: readonly Command[]): Seeded {
  store.restore([]);
  for (const command of commands) {
    const name = nameCommand(command);
    const why =
      mayBlock(name) || /^(EVAL|MULTI|XREAD|\w*SUBSCRIBE)/.test(name)
        ? 'it only takes plain writes'
        : whyRefused(name, store.dialect);
    if (why) refuse(`The seed of redis() can't have ${name}: ${why}.`);
    const reply = store.admin(store.inContext(command, contextOf(startMs, 0)));
    const hasRealDeadline =
      !isFamiliar(name, store.dialect) && store.expire(startMs).hasRealDeadline;
    const refused = hasRealDeadline ? name : findRefusedName(reply);
    if (refused) refuse(`The seed of redis() can't have ${refused}: ${SETS_REAL_DEADLINE}.`);
    plainValueOf(reply, 'The seed of redis()');
  }
  return { atMs: startMs, data: store.snapshot() };
}

function commandOf(words: Words): Command {
  return words.map((word) => toBytes(String(word)));
}

/** A reply as ioredis would give it. @throws RuleBroken if it's an error. `who` begins its sentence. */
function plainValueOf({ type, text, items }: RespValue, who: string): unknown {
  if (items) return items.map((item) => plainValueOf(item, who));
  if (type === '-') refuse(`${who} failed: ${text?.replace(/\.$/, '')}.`);
  return typeof text !== 'string' ? null : type === ':' ? Number(text) : fromBytes(text);
}

const USUAL_PORT = 6379;
