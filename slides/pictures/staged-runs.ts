import type { Fault } from '../../harness/engine/faults/plan.ts';
import { simulate } from '../../harness/engine/faults/simulate.ts';
import type { Process } from '../../harness/engine/simulator/process.ts';
import type { Trace } from '../../harness/engine/simulator/trace.ts';
import * as register from '../../solutions/03-linearizable-register/linearizable-register.ts';
import * as clock from '../../solutions/04-generation-clock/generation-clock.ts';
import { Node } from '../../solutions/08-cap-lab/cap-lab.ts';

const END_MS = 1_000;

/** The runs behind those pictures of `working-runs.ts` for which no guarantee has a run that is small enough. */
export const stagedRuns: Readonly<Record<string, () => Trace>> = {
  'written-back'() {
    const { AbdRegister, Replica } = register;
    type Client = register.AbdRegister;
    const world = simulate<Process<register.Message>>({
      processes: { r1: Replica, r2: Replica, r3: Replica },
      clients: { alice: AbdRegister, bob: AbdRegister, carol: AbdRegister },
      faults: [
        // Carol's fourth message to each replica has the new value.
        { kind: 'lose', from: 'carol', to: 'r2', nth: 4 },
        { kind: 'lose', from: 'carol', to: 'r3', nth: 4 },
        cut('alice', 'r3'),
        cut('bob', 'r1'),
      ],
    })
      .callAt(0, 'carol', 'writes', (carol) => (carol as Client).write('old'))
      .callAt(100, 'carol', 'writes', (carol) => (carol as Client).write('new'))
      .callAt(200, 'alice', 'reads', (alice) => (alice as Client).read())
      .callAt(300, 'bob', 'reads', (bob) => (bob as Client).read());
    world.runFor(END_MS);
    return world.trace;
  },
  'won-campaign'() {
    const { Coordinator, Replica } = clock;
    const world = simulate<Process<clock.Message>>({
      processes: { r1: Replica, r2: Replica, r3: Replica },
      clients: { east: Coordinator },
      faults: [cut('east', 'r3')],
    })
      .callAt(10, 'east', 'runs', (east) => (east as clock.Coordinator).run())
      .callAt(100, 'east', 'writes', (east) => (east as clock.Coordinator).write('x'));
    world.runFor(END_MS);
    return world.trace;
  },
  'majority-answers'() {
    const world = simulate({
      processes: { n1: Node, n2: Node, n3: Node },
      faults: [{ kind: 'partition', groups: [['n1'], ['n2', 'n3']], atMs: 0, forMs: 400 }],
    })
      .callAt(10, 'n2', 'is asked', (node) => node.write('atomic', 'new'))
      .callAt(100, 'n3', 'is asked', (node) => node.read('atomic'))
      .callAt(100, 'n1', 'is asked', (node) => node.read('atomic'))
      .callAt(500, 'n1', 'is asked', (node) => node.read('atomic'));
    world.runFor(END_MS);
    return world.trace;
  },
};

function cut(from: string, to: string): Fault {
  return { kind: 'cut', from, to, atMs: 0, forMs: END_MS };
}
