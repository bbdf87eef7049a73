import { drawnAs, type Exploration, exhaustive, Process, type ProcessId, violated } from '#harness';
import { type Message, Router } from './honeycomb.ts';

class Noting extends Router {
  override receive(message: Message, from: ProcessId): void {
    if (message.type === 'join') this.note(`adds ${from}`, from);
    super.receive(message, from);
  }
}

/** The servers that joined in time, and the server that has each part. */
type Seen = Readonly<{ early: string[]; parts: Record<string, string> }>;
type System = Exploration<Router, Seen, 'note' | 'send'>;

/** Servers must get work if they join when at most `inTime` visits have started. */
function system(servers: string[], joining: string[], visits: number[], inTime: number): System {
  class Server extends Process<Message> {
    override start(): void {
      if (joining.includes(this.id)) this.send('router', { type: 'join' });
    }

    receive(): void {}
  }

  const fields = () => ({ servers: [...servers], owners: { ...servers } });
  const all = Object.fromEntries([...servers, ...joining].map((id) => [id, Server]));
  const sees = (type: 'start' | 'end') =>
    visits.map((visit) => ({
      label: `sees visit ${visit} ${type}`,
      act: (it: Router) => it.receive({ type, visit }, 'website'),
    }));
  return {
    processes: { router: () => Object.assign(new Noting(), fields()), ...all },
    calls: { router: [...sees('start'), ...sees('end')] },
    watch: {
      kinds: ['note', 'send'],
      start: { early: [], parts: {} },
      next: (seen, event) => {
        if (event.process !== 'router') return seen;
        if (event.kind === 'note') {
          const joined = joining.filter((id) => id === event.about);
          const isLate = Object.keys(seen.parts).length > inTime;
          return isLate ? seen : { ...seen, early: [...seen.early, ...joined] };
        }
        const { type, visit } = event.message as Extract<Message, { visit: number }>;
        const parts = { ...seen.parts, [`${type} ${visit}`]: event.to };
        const [start, end] = [parts[`start ${visit}`], parts[`end ${visit}`]];
        if (start && end && start !== end)
          violated(`Visit ${visit} is torn apart: ${start} gets its start, and ${end} its end.`);
        return { ...seen, parts };
      },
      end: ({ early, parts }) => {
        const busy = Object.values(parts);
        if (busy.length < 2 * visits.length) violated('A part of a visit never reaches a server.');
        if (early.length === joining.length && !early.some((id) => busy.includes(id)))
          violated(`${early.at(-1)} has joined, but gets no work.`);
      },
    },
  };
}

drawnAs<Message>({
  says: {
    start: ({ visit }) => `start of ${visit}`,
    end: ({ visit }) => `end of ${visit}`,
    join: () => 'let me join',
  },
  stands({ fields }) {
    const { servers, owners = {} } = fields as Partial<Router>;
    const shares = Object.entries(owners).map(([partition, id]) => `${id} owns ${partition}`);
    return servers && { is: `knows ${servers.length} servers`, also: shares.join(', ') };
  },
  explains(run) {
    const end = run.sent('end').last;
    const { visit } = end.message;
    const start = run.sent('start').where(({ message }) => message.visit === visit).first;
    const join = run.delivered('join').after(start).first;
    return {
      setup: [
        start,
        `With two partitions, visit ${visit} is in partition ${visit % 2}, so its start goes to ${start.to}.`,
      ],
      cause: [
        join,
        `${join.from} joins. The router has as many partitions as servers, so it now divides visits by three.`,
      ],
      harm: [
        end,
        `That has moved visit ${visit} to partition ${visit % 3}, so its end goes to ${end.to}.`,
      ],
    };
  },
});

exhaustive(
  'whole-visits',
  'All parts of a visit reach one server, and a new server gets work.',
  { points: 100 },
  () => [
    // Both visits move when green joins, so players needn't guess which one will.
    system(['red', 'blue'], ['green'], [8, 11], 0),
    // These move also with 1,000 partitions for each server. With any fixed number of partitions
    // from 5 to 5,000, the second is in a partition that has no owner at the start.
    system(['oak', 'elm', 'ash'], ['fir', 'yew'], [987_658_773, 987_658_774], 1),
  ],
);
