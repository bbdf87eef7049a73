import { drawnAs, type Exploration, exhaustive, Process, violated } from '#harness';
import { Kubelet, type Message } from './kubelet.ts';

drawnAs<Message>({
  says: {
    upgrade: () => 'upgrade',
    alive: () => 'still alive',
    status: ({ version, time }) => `version ${version} at ${time} s`,
  },
  timeouts: () => 'cleans up, and has room again',
  stands({ fields: { version, since, clock, told, room, shows } }) {
    const status = (it?: Kubelet['told']) =>
      it?.version ? `version ${it.version} at ${it.time} s` : 'nothing';
    if (shows) return { is: `has room for ${room}`, also: `shows ${status(shows)}` };
    const also = `clock ${clock} s, last told ${status(told)}`;
    return told && { is: `version ${version} since ${since} s`, also };
  },
  explains(run) {
    const routine = run.events('step').first;
    const [known, repeat] = [
      run.sent('status').before(routine).last,
      run.sent('status').after(routine).first,
    ];
    return {
      setup: [known, `The kubelet reports version ${known.message.version} in a large status.`],
      cause: [
        repeat,
        `Nothing has changed but the time. The kubelet takes that for news, and sends a large status for version ${repeat.message.version} again.`,
      ],
      harm: [
        run.end,
        `That makes three large reports instead of two. They all arrive before etcd cleans up, so it has no room for the last.`,
      ],
    };
  },
});

class Anna extends Process<Message> {
  override start(): void {
    this.send('kubelet', { type: 'upgrade' });
  }

  receive(): void {}
}

const START = { reports: 0, stored: [] as number[], shown: 0 };
type System = Exploration<Kubelet, typeof START, 'note'>;
const routine = { label: 'sends its routine report', act: (it: Kubelet) => it.report() };
const upgrade = { label: 'upgrades the shop', act: (it: Kubelet) => it.receive() };

/** etcd has room for one status of each version. */
function system(name: string, versions: number, due: number, rest: Partial<System>): System {
  class Etcd extends Process<Message> {
    room = versions;
    shows = { version: 0, time: -1 };

    receive(message: Message): void {
      if (message.type !== 'status') return this.note('needs no room', { shows: this.shows });
      if (this.room === 0) return this.note('is full');
      if (--this.room === 0) this.setTimer('clean-up', 1000);
      const { version, time } = message;
      if (time > this.shows.time) this.shows = { version, time };
      this.note('stores it', { version, shows: this.shows });
    }

    override timeout(): void {
      this.room = 1;
    }
  }

  return {
    processes: { [name]: Kubelet, etcd: Etcd },
    timeouts: 1,
    ...rest,
    watch: {
      kinds: ['note'],
      start: START,
      next: (seen, { process, about }) => {
        if (process !== 'etcd') return seen;
        if (about === undefined) violated('etcd is full, and refuses all writes.');
        const { version, shows } = about as { version?: number; shows: { version: number } };
        const stored = [1, 2, 3].filter((each) => each === version || seen.stored.includes(each));
        return { reports: seen.reports + 1, stored, shown: shows.version };
      },
      end: ({ reports, stored, shown }) => {
        if (shown !== versions) violated(`etcd shows version ${shown} for ever, not ${versions}.`);
        if (stored.length < versions) violated('etcd never learns of an earlier version that ran.');
        if (reports < due) violated('etcd misses a report, so the server looks dead.');
      },
    },
  };
}

exhaustive(
  'takes-writes',
  'etcd never fills up. It gets every sign of life, and every change.',
  { points: 100 },
  () => [
    system('kubelet', 2, 3, { clients: { anna: Anna }, calls: { kubelet: [routine] } }),
    system('agent', 3, 5, { calls: { agent: [routine, upgrade, upgrade, routine] } }),
  ],
);
