import { expect, test } from 'vitest';
import { explore } from '../engine/model-checker/explore.ts';
import { combine } from './combine.ts';
import { Process, type ProcessId } from '../engine/simulator/process.ts';
import { Simulation } from '../engine/simulator/simulation.ts';

/** Only s1 campaigns, and nobody ever changes their vote. */
class Election extends Process<'vote?' | 'yes'> {
  leads = false;
  voted = this.disk.read<ProcessId>('voted');

  override start(): void {
    this.setTimer('tick', 10);
  }

  override timeout(): void {
    if (this.id === 's1') for (const peer of this.peers) this.send(peer, 'vote?');
  }

  receive(message: 'vote?' | 'yes', from: ProcessId): void {
    if (message === 'yes') this.leads = true;
    if (message === 'yes' || this.voted !== undefined) return;
    this.voted = from;
    this.disk.write('voted', from);
    this.send(from, 'yes');
  }
}

/** Its timer is called as the other part's. */
class Log extends Process<string> {
  entries = this.disk.read<readonly string[]>('entries') ?? [];
  isOpen = false;

  open(): void {
    if (!this.isOpen) this.setTimer('tick', 5);
    this.isOpen = true;
  }

  override timeout(): void {
    this.broadcast(`${this.id} leads`);
  }

  receive(entry: string): void {
    this.entries = [...this.entries, entry];
    this.disk.write('entries', this.entries);
    this.note(entry);
  }
}

const Server = combine({ election: Election, log: Log }, ({ election, log }) => {
  if (election.leads) log.open();
});

test('each part gets its own messages and timers, and passes on what the other needs', () => {
  const world = new Simulation({ processes: { s1: Server, s2: Server } }).run();
  expect(world.trace.all('note')).toMatchObject([
    { process: 's1', at: 35, text: 's1 leads' },
    { process: 's2', at: 45, text: 's1 leads' },
  ]);
  expect(world.trace.all('send').map(({ message }) => message)).toEqual([
    { election: 'vote?' },
    { election: 'yes' },
    { log: 's1 leads' },
    { log: 's1 leads' },
  ]);
});

test('they share one disk, and find their data after a restart', () => {
  const world = new Simulation({ processes: { s1: Server, s2: Server } }).run();
  world.crash('s2').restart('s2').run();
  world.call('s2', 'look', ({ election, log }) => {
    expect([election.voted, log.entries]).toEqual(['s1', ['s1 leads']]);
  });
  expect(world.trace.all('note')).toHaveLength(2);
});

test('they work while every order of events is explored, with restarts', () => {
  const notes = new Set<string>();
  const answer = explore({
    processes: { s1: Server, s2: Server },
    timeouts: 3,
    crashes: 1,
    watch: {
      kinds: ['note'],
      start: 0,
      next: (seen, { process, text }) => {
        notes.add(`${process}: ${text}`);
        return seen;
      },
    },
  });
  expect(answer.verdict).toBe('holds');
  expect(notes).toEqual(new Set(['s1: s1 leads', 's2: s1 leads']));
});
