import { drawnAs, type Exploration, exhaustive, Process, violated } from '#harness';
import { type Message, Server, type Span } from './cockroach-split.ts';

type Seen = { readonly disk: readonly string[]; readonly ranges: number };
const named = ({ from, to }: Span) => `${from}-${to}`;

/** Asks once for each range that it hears of. */
class Cleaner extends Process<Message> {
  asked: string[] = [];
  override start = () => this.send('server', { type: 'which ranges?' });
  receive(got: Message): void {
    const span = got.type === 'ranges' && got.spans.find((s) => !this.asked.includes(named(s)));
    if (!span) return;
    this.asked.push(named(span));
    this.send('server', { type: 'clean', span });
  }
}

drawnAs<Message>({
  says: {
    save: ({ word }) => `save ${word}`,
    saved: () => 'saved',
    'which ranges?': () => 'which ranges?',
    ranges: ({ spans }) => `I have ${spans.map(named).join(' and ')}`,
    clean: ({ span }) => `clean ${named(span)}`,
  },
  stands({ fields }) {
    const { words, ranges, asked } = fields as Partial<Server & Cleaner>;
    if (asked) return { is: asked.length > 0 ? `cleans ${asked.join(' and ')}` : 'knows no range' };
    const uses = ranges?.map((it) => `${named(it)} uses ${it.inUse.join(', ') || 'nothing'}`);
    return uses && { is: `has ${words?.join(', ') || 'nothing'}`, also: uses.join(', and ') };
  },
  explains(run) {
    const clean = run.delivered('clean').last;
    const split = run.events('step').before(clean).last;
    const span = named(clean.message.span);
    const { word } = run.delivered('save').before(clean).last.message;
    return {
      setup: [
        split,
        `The range ${span} ${split.label}, after the server has reported it to the cleaner as one range.`,
      ],
      cause: [
        clean,
        `The request to clean ${span} goes to the left half. It cleans all of ${span}, including the words that it no longer owns.`,
      ],
      harm: [
        clean,
        `Only the right half knows that "${word}" is in use, so the left half deletes it as garbage.`,
      ],
    };
  },
});

function system(garbage: string[], word: string, kept: string[], splits: string[]) {
  const ranges = [{ from: 'a', to: 'z', inUse: kept }];
  const fields = { ranges, words: [...garbage, ...kept] };
  class Anna extends Process<Message> {
    override start = () => this.send('server', { type: 'save', word });
    receive(): void {}
  }
  return {
    processes: { server: () => Object.assign(new Server(), structuredClone(fields)) },
    clients: { anna: Anna, cleaner: Cleaner },
    calls: { server: splits.map((at) => ({ label: `splits at ${at}`, act: (s) => s.split(at) })) },
    watch: {
      kinds: ['note', 'step', 'send'],
      start: { disk: fields.words, ranges: 1 },
      next: (seen, event) => {
        if (event.kind === 'step') return { ...seen, ranges: seen.ranges + 1 };
        if (event.kind === 'send') {
          const sent = event.message as Message;
          if (sent.type === 'saved') return { ...seen, disk: [...seen.disk, word] };
          if (sent.type !== 'ranges') return seen;
          const all = ['a', ...splits.slice(0, seen.ranges - 1).map((at) => `${at},${at}`), 'z'];
          if (sent.spans.map(named).join() !== all.join('-')) violated('server has wrong ranges.');
          return seen;
        }
        const disk = [...(event.about as string[])];
        const lost = seen.disk.find((w) => !disk.includes(w) && !garbage.includes(w));
        if (lost) violated(`anna's ${lost} was saved, and now it's deleted with the garbage.`);
        if (disk.some((w) => !seen.disk.includes(w))) violated('server has a word out of nowhere.');
        return { ...seen, disk };
      },
      end: ({ disk }) => {
        for (const w of garbage) if (disk.includes(w)) violated(`${w} is garbage, but stays.`);
        if (!disk.includes(word)) violated(`anna's ${word} is never saved.`);
      },
    },
  } satisfies Exploration<Server, Seen, 'note' | 'step' | 'send'>;
}

exhaustive('garbage-only', 'All garbage is deleted, and nothing else is.', { points: 100 }, () => [
  system(['dust', 'rust'], 'pearl', [], ['m']),
  {
    ...system(['ash', 'pearl'], 'rust', ['dust'], ['c', 'h']),
    about: 'Here, ash and pearl are the garbage.',
  },
]);
