import { drawnAs, type Exploration, exhaustive, Process, violated } from '#harness';
import { type Message, Primary } from './gitlab.ts';

class Copy extends Process<Message> {
  override start(): void {
    this.send('primary', { type: 'has', number: 0 });
  }

  receive({ number }: Message): void {
    this.send('primary', { type: 'has', number });
  }
}

drawnAs<Message>({
  says: {
    has: ({ number }) => (number === 0 ? 'changes?' : `got ${number}`),
    change: ({ number }) => `change ${number}`,
  },
  timeouts: () => 'cleans up its log',
  stands({ fields }) {
    const { log, has = {} } = fields as Partial<Primary>;
    const copies = Object.entries(has).map(([id, number]) => `${id} is at ${number}`);
    return log && { is: `its log has ${log.join(', ') || 'nothing'}`, also: copies.join(', ') };
  },
  explains(run) {
    const changes = run.sent('change');
    const findMissing = (id: string) =>
      [1, 2].find(
        (n) => !changes.all.some(({ to, message }) => to === id && message.number === n),
      ) ?? Infinity;
    const [slow, fast] =
      findMissing('east') < findMissing('west') ? ['east', 'west'] : ['west', 'east'];
    const lost = findMissing(slow);
    const cleanUp = run
      .events('write')
      .where(({ value }) => !(value as number[]).includes(lost)).first;
    const report = run
      .delivered('has')
      .before(cleanUp)
      .where(({ from, message }) => from === fast && message.number >= lost).first;
    return {
      setup: [
        report,
        `primary hears that ${fast} has change ${lost}, which ${slow} hasn't fetched yet.`,
      ],
      cause: [
        cleanUp,
        `primary trims its log as far as the fastest replica has got, and so deletes change ${lost}.`,
      ],
      harm: [run.end, `${slow} can only catch up from that log, so it never gets change ${lost}.`],
    };
  },
});

class PrimaryOfThree extends Primary {
  override log = [1];
  override has = { north: 0, south: 0, central: 0 };
}

type Seen = { readonly log: number[]; readonly has: Record<string, number> };

const system = (
  processes: Exploration['processes'],
  start: Seen,
): Exploration<Process<never>, Seen, 'write' | 'send' | 'deliver'> => ({
  processes,
  timeouts: Infinity,
  watch: {
    kinds: ['write', 'send', 'deliver'],
    start,
    next: (was, event) => {
      if (event.kind === 'write') return { ...was, log: event.value as number[] };
      if (event.from !== 'primary') return was;
      const { number } = event.message as Message;
      if (event.kind === 'send') {
        if (!was.log.includes(number)) violated(`primary makes up change ${number}.`);
        return was;
      }
      const id = event.to;
      const next = (was.has[id] ?? 0) + 1;
      if (number > next) violated(`${id} gets change ${number}, but never got change ${next}.`);
      return { ...was, has: { ...was.has, [id]: number } };
    },
    end: ({ log, has }) => {
      for (const id in has) if (has[id] !== start.log.at(-1)) violated(`${id} waits for ever.`);
      if (log.length > 0) violated(`primary keeps change ${log[0]} for ever.`);
    },
  },
});

exhaustive(
  'copies-catch-up',
  "Each copy gets every change, and the log doesn't fill the disk.",
  { points: 100 },
  () => [
    system(
      { east: Copy, primary: Primary, west: Copy },
      { log: [1, 2], has: { east: 0, west: 0 } },
    ),
    system(
      { primary: PrimaryOfThree, north: Copy, south: Copy, central: Copy },
      { log: [1], has: { north: 0, south: 0, central: 0 } },
    ),
  ],
);
