// Each server keeps a log on its disk, and sends four fixed neighbours the part that they haven't acknowledged.
import { Process, type ProcessId } from '#harness';

/** `numbers` end at `upTo` in the sender's log. `got` acknowledges the receiver's log. */
export type Message = { numbers: number[]; upTo: number; got: number };

const ROUND_MS = 150;
/** A ring with shortcuts. It stays connected when any three of twenty servers die. */
const DISTANCES = [1, -1, 4, -4];

export class Server extends Process<Message> {
  readonly known = new Set<number>();
  /** On the disk, each number stands in brackets, so that a torn one doesn't count. */
  private log = (this.disk.read<string>('log')?.match(/\d+(?=\))/g) ?? []).map(Number);
  private acknowledged: Record<ProcessId, number> = {};
  private got: Record<ProcessId, number> = {};

  override start(): void {
    for (const n of this.log) this.known.add(n);
    this.setTimer('round', ROUND_MS * this.random());
  }

  tell(n: number): void {
    this.learn([n]);
  }

  receive({ numbers, upTo, got }: Message, from: ProcessId): void {
    this.learn(numbers);
    this.got[from] = upTo;
    this.acknowledged[from] = got;
  }

  override timeout(): void {
    const place = this.everyone.indexOf(this.id);
    const neighbours = DISTANCES.map((by) => this.everyone.at((place + by) % this.everyone.length));
    for (const peer of this.peers.filter((id) => neighbours.includes(id))) {
      const numbers = this.log.slice(this.acknowledged[peer] ?? 0);
      this.send(peer, { numbers, upTo: this.log.length, got: this.got[peer] ?? 0 });
    }
    this.setTimer('round', ROUND_MS);
  }

  /** An acknowledged number is never sent again, so it has to be on the disk first. */
  private learn(numbers: number[]): void {
    const fresh = numbers.filter((n) => !this.known.has(n));
    if (fresh.length === 0) return;
    this.disk.append('log', fresh.map((n) => `(${n})`).join(''));
    this.disk.flush();
    this.log.push(...fresh);
    for (const n of fresh) this.known.add(n);
  }
}
