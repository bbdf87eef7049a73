import { drawnAs, type Exploration, exhaustive, Process, violated } from '#harness';
import { type Message, Server } from './riak.ts';

type Pair = readonly [string, string];
type System = Exploration<Process<Message>, Record<string, string[][]>, 'note' | 'step'>;

/** One user adds an item at one server, and the other adds two at the other server. */
function system([one, other]: Pair, [here, there]: Pair, first: string, later: Pair): System {
  class User extends Process<Message> {
    override start(): void {
      if (this.id === one) this.add(here, first);
    }

    add(server: string, item: string): void {
      this.send(server, { type: 'add', item });
    }

    receive(): void {}
  }

  const wants = (item: string) => (user: unknown) => (user as User).add(there, item);
  return {
    processes: { east: Server, west: Server },
    clients: { [one]: User, [other]: User },
    calls: { [other]: later.map((item) => ({ label: `wants ${item}`, act: wants(item) })) },
    watch: {
      kinds: ['note', 'step'],
      /** The lists that each server has. `wish` is in here once the second user wants something. */
      start: { east: [], west: [] },
      next: (has, event) => {
        if (event.kind === 'step') return { ...has, wish: [] };
        const [id, lists] = [event.process, event.about as string[][]];
        if (!has['wish'] && lists.flat().includes(later[0]))
          violated(`${id} has ${later[0]} out of nowhere.`);
        const lost = has[id]?.flat().find((item) => !lists.flat().includes(item));
        if (lost !== undefined) violated(`${id} had saved ${lost}, and now it's gone from there.`);
        return { ...has, [id]: lists };
      },
      end: (has) => {
        for (const id of ['east', 'west']) {
          const lists = has[id] ?? [];
          const missing = [first, ...later].find((item) => !lists.flat().includes(item));
          if (missing !== undefined) violated(`${id} never gets ${missing}.`);
          const old = lists.find((a) =>
            lists.some((b) => a !== b && a.every((x) => b.includes(x))),
          );
          if (old) violated(`${id} keeps the outdated list "${old.join(', ')}" for ever.`);
        }
      },
    },
  };
}

drawnAs<Message>({
  says: {
    add: ({ item }) => `add ${item}`,
    copy: ({ list }) => `my list is ${list.items.join(', ')}`,
  },
  stands({ fields }) {
    const lists = (fields as Partial<Server>).lists?.map(
      ({ items, changes }) => `${items.join(', ')} (east ${changes.east}, west ${changes.west})`,
    );
    return lists && { is: `has ${lists.join(' and ') || 'no list'}` };
  },
  explains(run) {
    const copy = run.delivered('copy').last;
    const { from, to, message } = copy;
    const states = run.events('note').at(to).before(copy);
    const itemsIn = ({ about }: { about: unknown }) => (about as string[][]).flat();
    const lost = itemsIn(states.last).find((item) => !message.list.items.includes(item))!;
    return {
      setup: [states.where((state) => itemsIn(state).includes(lost)).first, `${to} saves ${lost}.`],
      cause: [
        copy,
        `A list arrives that ${from} made without knowing of ${lost}. Each list is ahead in one server's count, but ${to} lets the arriving one replace its own.`,
      ],
      harm: [
        copy,
        `${to} should have kept both lists. Now it only has ${message.list.items.join(' and ')}, and ${lost} is gone.`,
      ],
    };
  },
});

exhaustive(
  'keeps-items',
  'No saved item disappears. In the end, both servers have all items, and no outdated list.',
  { points: 100 },
  () => [
    system(['anna', 'ben'], ['east', 'west'], 'ham', ['tea', 'jam']),
    system(['cara', 'dan'], ['west', 'east'], 'soap', ['bread', 'rice']),
  ],
);
