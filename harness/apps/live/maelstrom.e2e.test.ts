import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { applyMistake } from '../../teaching/mutation-testing/mistakes.ts';
import type { Operation } from '../../engine/linearizability/history.ts';
import { linearizable } from '../../engine/linearizability/linearizability.ts';
import { register } from '../../engine/linearizability/models.ts';
import { outsideOfVitest } from '../../dev/e2e/command.ts';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import type { MaelstromBody, MaelstromEnvelope } from './maelstrom.ts';
import { copyCheckout } from '../../dev/e2e/copied-checkout.ts';

// A node only runs its checkout's own code.
const kata = copyCheckout();
afterAll(kata.remove);
const NODES = ['n0', 'n1', 'n2'];

test('a right register passes, though links are cut and messages get lost', async () => {
  const { history, codes } = await played(solution);
  expect(linearizable(history, register)).toEqual({ verdict: 'yes' });
  // Clients on the wrong side of a cut don't know whether their writes happened.
  expect(new Set(codes)).toEqual(new Set([0]));
});

test('a wrong majority is caught', async () => {
  const edit = ['Math.floor(n / 2) + 1', 'Math.floor(n / 2)'] as const;
  const { history } = await played(applyMistake(patient, { edit }));
  expect(linearizable(history, register).verdict).toBe('no');
});

test('every answer has exactly the fields that Maelstrom expects', async () => {
  const maelstrom = new StandIn(`console.log('not a message');\n${patient}`);
  const answer = async (node: string, body: MaelstromBody) => {
    const { in_reply_to: _, text: __, ...answer } = await maelstrom.ask('c0', node, body);
    return answer;
  };
  await maelstrom.begin();
  expect(await answer('n0', { type: 'write', key: 0, value: 3 })).toEqual({ type: 'write_ok' });
  expect(await answer('n1', { type: 'read', key: 0 })).toEqual({ type: 'read_ok', value: 3 });
  expect(await answer('n2', { type: 'read', key: 1 })).toEqual({ type: 'error', code: 20 });
  const cas = { type: 'cas', key: 0, from: 3, to: 4 };
  expect(await answer('n2', cas)).toEqual({ type: 'error', code: 10 });
});

/** Cuts off each node in turn. Meanwhile everybody writes, and when all are done, everybody reads. */
async function played(attempt: string) {
  const maelstrom = new StandIn(attempt);
  const history: Operation[] = [];
  const codes: unknown[] = [];
  let time = 0;
  const operate = async (client: number, op: 'read' | 'write', argument?: number) => {
    const key = client % 2;
    const invokedAt = ++time;
    const node = NODES[client % NODES.length] as string;
    const answer = await maelstrom.ask(`c${client}`, node, { type: op, key, value: argument });
    const { type, code, value: result = null } = answer;
    const isPending = type === 'error' && code !== 20;
    if (isPending) codes.push(code);
    const respondedAt = isPending ? undefined : ++time;
    const asked = { client: `c${client}`, op, key: String(key), argument, invokedAt };
    history.push({ ...asked, respondedAt, result: op === 'read' ? result : undefined });
  };
  await maelstrom.begin();
  for (const node of NODES) {
    maelstrom.cutOff = node;
    await Promise.all(CLIENTS.map((client) => operate(client, 'write', ++time)));
    await Promise.all(CLIENTS.map((client) => operate(client, 'read')));
  }
  return { history, codes };
}

/** Speaks Maelstrom's side of the protocol, and is the network between real processes. */
class StandIn {
  cutOff = '';
  readonly #nodes: Map<string, ChildProcess>;
  readonly #waiting = new Map<unknown, (answer: MaelstromBody) => void>();
  #sent = 0;
  #asked = 0;

  constructor(attempt: string) {
    const { folder, file } = findExercise('03');
    kata.write(join(folder, file), attempt);
    this.#nodes = new Map(NODES.map((id) => [id, this.#spawn()]));
    onTestFinished(() => this.#end());
  }

  #spawn(): ChildProcess {
    const child = spawn(process.execPath, [join(kata.root, 'harness/cli/maelstrom.js')], {
      stdio: ['pipe', 'pipe', 'ignore'],
      env: outsideOfVitest(),
    });
    createInterface({ input: child.stdout }).on('line', (line) =>
      this.#carry(JSON.parse(line) as MaelstromEnvelope),
    );
    return child;
  }

  async begin(): Promise<void> {
    const init = (node_id: string) =>
      this.ask('c', node_id, { type: 'init', node_id, node_ids: NODES });
    for (const { type } of await Promise.all(NODES.map(init))) expect(type).toBe('init_ok');
  }

  ask(src: string, dest: string, body: MaelstromBody): Promise<MaelstromBody> {
    const msg_id = ++this.#asked;
    return new Promise((resolve) => {
      this.#waiting.set(msg_id, resolve);
      this.#carry({ src, dest, body: { ...body, msg_id } });
    });
  }

  #carry(envelope: MaelstromEnvelope): void {
    const { src, dest, body } = envelope;
    const node = this.#nodes.get(dest);
    if (node === undefined) return this.#waiting.get(body.in_reply_to)?.(body);
    const isLink = NODES.includes(src) && src !== dest;
    if (isLink && [src, dest].includes(this.cutOff)) return;
    if (isLink && ++this.#sent % LOST_OF === 0) return;
    node.stdin?.write(`${JSON.stringify(envelope)}\n`);
  }

  #end(): void {
    for (const node of this.#nodes.values()) node.kill('SIGKILL');
    // What they said last goes nowhere.
    this.#nodes.clear();
  }
}

const solution = readFileSync(findExercise('03').solution, 'utf8');
/** Never gives up, so a slow machine gets the same answers. */
const patient = applyMistake(solution, {
  edit: ['operationTimeoutMs = 200', 'operationTimeoutMs = 1e9'],
});
/** Each key has one on every node. */
const CLIENTS = [0, 1, 2, 3, 4, 5];
/** One of so many messages gets lost. */
const LOST_OF = 17;
