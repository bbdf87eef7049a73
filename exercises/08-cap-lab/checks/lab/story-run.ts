// One run of the lab: five nodes at two sites serve a few requests in one mode.
import { type Operation, simulate } from '#harness';
import { connectSites } from '../../../shared/register-lab/network.ts';
import { type EndedOperation, RegisterScript } from '../../../shared/register-lab/script.ts';
import { findStaleReads } from '../../../shared/register-lab/stale-reads.ts';
import type * as attempts from '../../cap-lab.ts';
import { chooseStory, type Person, type Settings, type Story } from './stories.ts';

export type Attempt = Pick<typeof attempts, 'Node'>;

export interface Run {
  readonly story: Story;
  /** The nodes on n1's side, beginning with n1, and those on the other. */
  readonly near: readonly string[];
  readonly far: readonly string[];
  readonly requests: readonly Request[];
  readonly copies: readonly Copy[];
  readonly crossings: readonly Crossing[];
}

export interface Request extends EndedOperation {
  readonly person: Person;
  /** The nodes that replied before it ended. If there are any, the client's own node is among them. */
  readonly repliers: readonly string[];
  /** For a stale read, an earlier operation with a newer value. */
  readonly missed: Operation | undefined;
}

/** A value that a node began to hold. */
export interface Copy extends attempts.Versioned {
  readonly node: string;
  readonly atMs: number;
}

/** A message that was sent across the line. */
export interface Crossing {
  readonly message: attempts.Message;
  readonly from: string;
  readonly to: string;
  readonly sentMs: number;
  /** When it arrived, or would have without the cut. */
  readonly dueMs: number;
  isLost: boolean;
}

export const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];

export function play({ Node }: Attempt, settings: Settings): Run {
  const { west, mode, timeoutMs, isCut, distanceMs, slowMs } = settings;
  const story = chooseStory(settings);
  const { script, cut } = story;
  const near = NODES.filter((id) => west.includes(id) === west.includes('n1'));
  const far = NODES.filter((id) => !near.includes(id));
  const nodeOf = { Alice: 'n1', Carol: [...near, ...far][1]!, Bob: [...near, ...far].at(-1)! };
  const crossingMs = (from: string) => distanceMs + (from === 'n1' ? slowMs : 0);
  const player = new RegisterScript();
  const replies: { from: string; to: string; atMs: number }[] = [];
  const copies: Copy[] = [];
  const crossings: Crossing[] = [];

  class WatchedNode extends Node {
    protected override note(text: string, about?: unknown): void {
      player.observe(this.id, this.now(), about);
      super.note(text, about);
    }

    override keep(told: attempts.Versioned): void {
      const before = this.held().value;
      super.keep(told);
      const { version, value } = this.held();
      if (value !== before) copies.push({ node: this.id, atMs: this.now(), version, value });
    }

    protected override send(to: string, message: attempts.Message): void {
      const [from, sentMs] = [this.id, this.now()];
      const dueMs = sentMs + crossingMs(from);
      if (near.includes(from) !== near.includes(to))
        crossings.push({ message, from, to, sentMs, dueMs, isLost: true });
      super.send(to, message);
    }

    override receive(message: attempts.Message, from: string): void {
      for (const each of crossings)
        if (each.from === from && each.to === this.id && each.dueMs === this.now())
          each.isLost = false;
      if (message.type === 'fetched' || message.type === 'stored')
        replies.push({ from, to: this.id, atMs: this.now() });
      super.receive(message, from);
    }

    protected override setTimer(timer: string, ms: number): void {
      super.setTimer(timer, timer === 'operation' ? timeoutMs : ms);
    }
  }

  const world = simulate({
    processes: Object.fromEntries(NODES.map((id) => [id, WatchedNode])),
    ...connectSites({ west: near, east: far, isCut }, crossingMs, cut),
  });
  const history = player.play(
    world,
    script.map((each) => ({ ...each, client: nodeOf[each.client] })),
    { read: (node) => node.read(mode), write: (node, value) => node.write(mode, value) },
  );
  const stale = findStaleReads(history);
  const findRepliers = ({ client, invokedAt, endMs }: EndedOperation) =>
    replies
      .filter(({ to, atMs }) => to === client && invokedAt < atMs && atMs <= endMs)
      .flatMap(({ from }) => [client, from]);
  const requests = history.map((operation, nth) => ({
    ...operation,
    person: script[nth]!.client,
    repliers: [...new Set(findRepliers(operation))],
    missed: stale.get(operation),
  }));
  return { story, near, far, requests, copies, crossings };
}
