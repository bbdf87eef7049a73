// Recognises a network partition in the links that are cut at one moment of a run, for the picture of a cluster.
import type { RunMoment } from '../space-time/moments.ts';

/** Whether a process is on the smaller side of a network partition. */
export function isCutOff({ processes }: RunMoment, id: string): boolean {
  const others = [...(processes.get(id)?.cutFrom.keys() ?? [])];
  return (
    others.length > 0 &&
    others.every((other) => {
      const cuts = processes.get(other)?.cutFrom;
      return cuts?.has(id) && cuts.size < others.length;
    })
  );
}

/** Whether a smaller and a larger side are all there is to say about the cut links. Clients may reach both sides. */
export function isSplitInTwo(moment: RunMoment, clients: readonly string[]): boolean {
  const sides = [...moment.processes]
    .filter(([id, { cutFrom }]) => cutFrom.size > 0 || !clients.includes(id))
    .map(([id, { cutFrom }]) => ({ id, cutFrom, isSmaller: isCutOff(moment, id) }));
  return sides.every((a) =>
    sides.every((b) => a.cutFrom.has(b.id) === (a.isSmaller !== b.isSmaller)),
  );
}
