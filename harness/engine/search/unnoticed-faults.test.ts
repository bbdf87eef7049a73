import { expect, test } from 'vitest';
import type { RunFailure } from '../checks/failure.ts';
import { faultPlans } from '../faults/fault-plans.ts';
import { describeFault, type Fault } from '../faults/plan.ts';
import { simulate } from '../faults/simulate.ts';
import { pictureOf, writeReport } from './describe-failure.ts';
import { scheduleOf } from './schedule.ts';
import { Process } from '../simulator/process.ts';
import type { Simulation } from '../simulator/simulation.ts';

class Actor extends Process<string> {
  receive(): void {}
  override timeout(): void {}
  readClock = () => void this.now();
  greetBen = () => this.send('ben', 'hello');
  wait = () => this.setTimer('nap', 20);
  fail = () => this.note('fails');
}

type Action = (world: Simulation<Actor>) => unknown;
const does =
  (method: 'readClock' | 'greetBen' | 'wait', id = 'anna'): Action =>
  (world) =>
    world.call(id, 'acts', (actor) => actor[method]());
const nothing: Action = () => {};

/** Plays a run that fails at 100 ms, with an action at `atMs`, and says where its counterexample shows the fault. */
function placesOf(fault: Fault, act: Action, atMs = 20, isFaultMarked = false) {
  const world = simulate({ processes: { anna: Actor, ben: Actor }, faults: [fault] });
  act(world.runFor(atMs));
  world.runFor(100 - atMs).call('anna', 'ends', (actor) => actor.fail());
  const { trace } = world;
  const faults = trace.events.filter(({ kind }) => /^(clock-step|cut|pause)$/.test(kind));
  const marks = [...(isFaultMarked ? faults.map(({ index }) => index) : []), trace.length - 1];
  const failure: RunFailure = { how: 'violated', sentence: 'anna failed.', trace, marks };
  const lists = [faultPlans({ processes: world.ids, kinds: [fault.kind] })];
  const schedule = scheduleOf({ lists }, failure, { values: [[fault]], before: [1], runSeed: 1 });
  const { story } = writeReport({ id: 'id', promise: '' }, failure, [], {});
  const entries = pictureOf('', failure, [])?.trace.entries ?? [];
  return [
    schedule[0]?.after.includes(describeFault(fault)) ? 'list' : [],
    /clock jumps|~~|pauses|resumes/.test(story) ? 'diagram' : [],
    faults.some(({ index }) => !entries[index]?.isUnnoticed) ? 'page' : [],
  ].flat();
}

const EVERYWHERE = ['list', 'diagram', 'page'];
const jump: Fault = { kind: 'clock-step', process: 'anna', atMs: 10, byMs: 500 };

test("a clock's jump is only shown if its process reads the clock afterwards", () => {
  expect(placesOf(jump, does('readClock'))).toEqual(EVERYWHERE);
  expect(placesOf(jump, does('readClock'), 5)).toEqual([]);
  expect(placesOf(jump, does('readClock', 'ben'))).toEqual([]);
  expect(placesOf(jump, does('wait'), 5)).toEqual([]);
});

test('a jump stays if the test fires a timer early for it, or if the check points at it', () => {
  const skipsTime: Action = (world) => {
    does('wait')(world);
    world.runFor(6).fire('anna', 'nap');
  };

  expect(placesOf(jump, skipsTime, 5)).toEqual(EVERYWHERE);
  expect(placesOf(jump, nothing, 20, true)).toEqual(EVERYWHERE);
});

test('an offset is only listed if the clock is read, and a drift also if a timer is set', () => {
  const offset: Fault = { kind: 'clock-offset', process: 'anna', byMs: 50 };
  const drift: Fault = { kind: 'clock-drift', process: 'anna', ppm: 1_000 };
  expect(placesOf(offset, does('readClock'))).toEqual(['list']);
  expect(placesOf(offset, does('wait'))).toEqual([]);
  expect(placesOf(drift, does('wait'))).toEqual(['list']);
  expect(placesOf(drift, nothing)).toEqual([]);
});

test('a cut is only shown if a message used its link, or if it lasts until the failure', () => {
  const cut: Fault = { kind: 'cut', from: 'anna', to: 'ben', atMs: 10, forMs: 30 };
  expect(placesOf(cut, does('greetBen'))).toEqual(EVERYWHERE);
  expect(placesOf(cut, does('greetBen'), 5)).toEqual(EVERYWHERE);
  expect(placesOf({ ...cut, forMs: 500 }, nothing)).toEqual(EVERYWHERE);
  expect(placesOf(cut, does('greetBen'), 50)).toEqual([]);
  expect(placesOf({ ...cut, from: 'ben', to: 'anna' }, does('greetBen'))).toEqual([]);
});

test('a pause is only shown if something had to wait for its end', () => {
  const pause: Fault = { kind: 'pause', process: 'ben', atMs: 10, forMs: 30 };
  expect(placesOf(pause, does('greetBen'))).toEqual(EVERYWHERE);
  expect(placesOf(pause, does('wait', 'ben'), 5)).toEqual(EVERYWHERE);
  expect(placesOf(pause, does('greetBen'), 50)).toEqual([]);
});
