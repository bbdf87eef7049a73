// A system for `npm run bench bugs`, which counts the planted bugs that `fuzz` finds. The code is correct unless one of
// `BUGS` is switched on. Every confirmed addition must be in the counter.
import { serve, Service } from '../../../library/index.ts';
import { anySystem, type PlantedProtocol } from './protocol.ts';

const BUGS = ['lost-update'] as const;
type Bug = (typeof BUGS)[number];

/** Two apps that read a counter over HTTP and write it back. The bug needs no fault, only two calls at one moment. */
export const counter: PlantedProtocol<Bug> = {
  name: 'counter',
  bugs: BUGS,
  system: (bug) =>
    anySystem({
      processes: { a: () => new App(bug), store: Store, b: () => new App(bug) },
      calls: { a: { add: [undefined] }, b: { add: [undefined] } },
      faults: ['lose', 'crash'],
      mayCrash: ['a', 'b'],
      mayReject: ({ message }) => message === 'fetch failed',
      invariant: ({ store }, history) =>
        store.count >= history.filter(({ result }) => result).length || 'an update is lost',
    }),
};

class App extends Service {
  readonly #bug: Bug | undefined;

  constructor(bug: Bug | undefined) {
    super();
    this.#bug = bug;
  }

  async add(): Promise<true> {
    // As in a real service, other requests come first, and a search has to try faults in those, too.
    for (const path of ['user', 'plan', 'limits']) await read(path);
    for (;;) {
      const count = await read('count');
      const headers = this.#bug === 'lost-update' ? {} : { 'if-match': count };
      const body = String(Number(count) + 1);
      if ((await fetch('http://store/count', { method: 'PUT', headers, body })).ok) return true;
    }
  }
}

async function read(path: string): Promise<string> {
  return (await fetch(`http://store/${path}`)).text();
}

class Store extends Service {
  count = 0;

  override start(): void {
    serve(async (request) => {
      if (request.method !== 'PUT') return new Response(String(this.count));
      const next = Number(await request.text());
      const expected = request.headers.get('if-match') ?? String(this.count);
      if (expected !== String(this.count)) return new Response(null, { status: 412 });
      this.count = next;
      return new Response(null, { status: 204 });
    });
  }
}
