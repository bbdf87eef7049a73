// `combine`, which the first release exported. No exercise uses it any more.
import { type Maker, makeProcess } from '../engine/simulator/host.ts';
import { construct, Process, type ProcessId } from '../engine/simulator/process.ts';

/** A message from one part to the part with the same name: `{ election: … }`. */
type Addressed = Readonly<Record<string, unknown>>;

/**
 * Combines several processes into one participant. Each becomes one of its fields. They share its name,
 * peers, network and disk, but each gets only its own messages and timers. `connect` runs after every
 * handler, and can tell one part what another part knows.
 */
export function combine<Parts extends Readonly<Record<string, Process<never>>>>(
  makers: { readonly [Name in keyof Parts]: Maker<Parts[Name]> },
  connect: (parts: Parts) => void = () => {},
): new () => Process<Addressed> & Parts {
  class Combined extends Process<Addressed> {
    readonly [part: string]: unknown;

    constructor() {
      super();
      for (const name in makers) Reflect.set(this, name, this.make(name, makers[name]));
    }

    override start(): void {
      for (const name in makers) this.part(name).start();
      connect(this as unknown as Parts);
    }

    receive(message: Addressed, from: ProcessId): void {
      for (const name in message) this.part(name).receive(message[name] as never, from);
      connect(this as unknown as Parts);
    }

    override timeout(timer: string): void {
      const name = timer.slice(0, timer.indexOf('.'));
      this.part(name).timeout(timer.slice(name.length + 1));
      connect(this as unknown as Parts);
    }

    private part(name: string): Process<never> {
      return this[name] as Process<never>;
    }

    private make(name: string, maker: Maker<Process<never>>): Process<never> {
      const { id, everyone, peers, disk } = this;
      return construct(() => makeProcess(maker), {
        id,
        everyone,
        peers,
        disk,
        send: (to, message) => this.send(to, { [name]: message }),
        setTimer: (timer, ms) => this.setTimer(`${name}.${timer}`, ms),
        cancelTimer: (timer) => this.cancelTimer(`${name}.${timer}`),
        now: () => this.now(),
        random: () => this.random(),
        note: (text, about) => this.note(text, about),
      });
    }
  }
  return Combined as unknown as new () => Process<Addressed> & Parts;
}
