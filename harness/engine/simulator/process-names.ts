// Checks the names of a world's processes, and has the sentences for a name that no process has.
import type { ProcessId } from './process.ts';
import { RuleBroken } from './rule-broken.ts';
import { show } from './show.ts';

/** @throws RuleBroken if there are no processes, or a name can't be used */
export function checkNames(members: readonly ProcessId[], clients: readonly ProcessId[]): void {
  if (members.length === 0)
    throw new RuleBroken('simulate({ processes }) needs at least one process.');
  const twice = clients.find((id) => members.includes(id));
  if (twice !== undefined) throw new RuleBroken(`${twice} is both a process and a client.`);
  // JavaScript moves keys like '1' to the front, which would change the order of `everyone`.
  const numeric = [...members, ...clients].find((id) => /^\d+$/.test(id) || id === 'network');
  if (numeric !== undefined) {
    throw new RuleBroken(`A process can't be called '${numeric}'. Use a name such as p${numeric}.`);
  }
}

export function noSuchProcess(id: unknown, ids: readonly ProcessId[]): string {
  return `There's no process ${show(id)}, only ${ids.join(', ')}.`;
}

/** The error message for a send to an unknown process, in every world. */
export function sentToNobody(from: ProcessId, to: unknown, ids: readonly ProcessId[]): string {
  return `${from} sent a message to ${show(to)}. ${noSuchProcess(to, ids)}`;
}
