// The words with which people write a scenario of their own for a project. Each project's checks/scenario.ts adds its
// requests, and its lesson lists all words.
import { refusePromise, RuleBroken, type Simulation } from '#harness';

export interface FaultWords {
  /** Stops these servers, which lose all that they haven't flushed. */
  crash(...servers: readonly string[]): void;
  /** Starts these servers again. One that's running crashes first. */
  restart(...servers: readonly string[]): void;
  /** Cuts these servers off from the other servers, in place of any earlier partition. Clients still reach them. */
  partition(...servers: readonly string[]): void;
  /** Ends the partition. */
  heal(): void;
  /** Lets time pass. */
  wait(ms: number): void;
}

/** `runUntil` lets the world run up to a time, with the checks that the project makes on the way. */
export function makeFaultWords(
  world: Simulation,
  servers: readonly string[],
  runUntil: (ms: number) => void,
): FaultWords {
  let cut: Parameters<Simulation['cut']> | undefined;
  const crash = (...ids: readonly string[]) => {
    checkServers(ids, servers);
    for (const id of ids) {
      const earlier = world.trace.all('crash').filter(({ process }) => process === id);
      if (world.machine(id).up) world.loseAtCrash(id, earlier.length + 1, 'unflushed').crash(id);
    }
  };
  const heal = () => {
    if (cut) world.heal(...cut);
    cut = undefined;
  };
  return {
    crash,
    heal,
    restart(...ids) {
      crash(...ids);
      for (const id of ids) world.restart(id);
    },
    partition(...ids) {
      checkServers(ids, servers);
      heal();
      const others = servers.filter((id) => !ids.includes(id));
      cut = [
        [...linksFrom(ids, others), ...linksFrom(others, ids)],
        `partition ${ids.join(' ')} | ${others.join(' ')}`,
      ];
      world.cut(...cut);
    },
    wait(ms) {
      if (!Number.isFinite(ms) || ms < 0) refuseScenario('has to say how many ms to wait');
      runUntil(world.nowMs + ms);
    },
  };
}

/** Plays a script, and then ends its partition. */
export function runScript<Words extends FaultWords>(
  script: (words: Words) => void,
  words: Words,
): void {
  refusePromise(script(words), 'Your scenario');
  words.heal();
}

/** A misspelt name would otherwise leave a fault out, and the scenario would pass. */
export function checkServers(named: readonly string[], servers: readonly string[]): void {
  const unknown = named.filter((id) => !servers.includes(id));
  if (named.length > 0 && unknown.length === 0) return;
  const what = unknown.length > 0 ? JSON.stringify(unknown[0]) : 'nothing';
  refuseScenario(`names ${what} as a server, but the servers are ${servers.join(', ')}`);
}

/** Ends a scenario with an error that blames the scenario, and not the design. */
export function refuseScenario(complaint: string): never {
  throw new RuleBroken(`Your scenario ${complaint}.`, 'nowhere');
}

function linksFrom(senders: readonly string[], receivers: readonly string[]) {
  return senders.flatMap((from) => receivers.map((to) => [from, to] as const));
}
