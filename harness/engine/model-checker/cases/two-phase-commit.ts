// A test case for the model checker, whose number of states is known: two-phase commit as Lamport specified it in TLA+
// ("Consensus on transaction commit", Gray and Lamport 2006, appendix; the module TwoPhase). Resource managers prepare
// or abort by themselves, and a message that was sent can be received again and again.
import { Process, type ProcessId } from '../../simulator/process.ts';
import type { Exploration } from '../exploration.ts';

type Message = 'prepared' | 'commit' | 'abort';

class ResourceManager extends Process<Message> {
  state: 'working' | 'prepared' | 'committed' | 'aborted' = 'working';

  prepare(): void {
    if (this.state !== 'working') return;
    this.state = 'prepared';
    this.send('tm', 'prepared');
  }

  abort(): void {
    if (this.state === 'working') this.decide('aborted');
  }

  receive(message: Message): void {
    this.decide(message === 'commit' ? 'committed' : 'aborted');
  }

  decide(state: 'committed' | 'aborted'): void {
    if (this.state !== state) this.note(state);
    this.state = state;
  }
}

class TransactionManager extends Process<Message> {
  state: 'init' | 'done' = 'init';
  /** Has all its keys from the start, so that the order in which the messages arrive doesn't make states differ. */
  readonly prepared: Record<ProcessId, boolean> = Object.fromEntries(
    this.everyone.filter((id) => id !== this.id).map((id) => [id, false]),
  );

  receive(_message: Message, from: ProcessId): void {
    if (this.state === 'init') this.prepared[from] = true;
  }

  commit(): void {
    if (Object.values(this.prepared).every((each) => each)) this.decide('commit');
  }

  decide(decision: 'commit' | 'abort'): void {
    if (this.state === 'done') return;
    this.state = 'done';
    for (const peer of this.peers) this.send(peer, decision);
  }
}

/** The model, with that many resource managers. */
export function twoPhaseCommit(managers: number): Exploration {
  const ids = Array.from({ length: managers }, (_, i) => `rm${i + 1}`);
  const own = <P>(label: string, act: (process: P) => void) => ({
    label,
    act: act as unknown as (process: Process<never>) => void,
    again: true,
  });
  return {
    processes: {
      tm: TransactionManager,
      ...Object.fromEntries(ids.map((id) => [id, ResourceManager])),
    } as unknown as Record<ProcessId, new () => Process<never>>,
    calls: {
      tm: [
        own('commits', (tm: TransactionManager) => tm.commit()),
        own('aborts', (tm: TransactionManager) => tm.decide('abort')),
      ],
      ...Object.fromEntries(
        ids.map((id) => [
          id,
          [
            own('prepares', (rm: ResourceManager) => rm.prepare()),
            own('aborts', (rm: ResourceManager) => rm.abort()),
          ],
        ]),
      ),
    },
    copies: Infinity,
  };
}
