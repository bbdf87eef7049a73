// The lesson's rules for a leader. Breaking one only loses a record after a long chain of events, so they're judged directly.
import type { Trace } from '#harness';
import type { Message } from '../in-sync-replicas.ts';
import { brokers, type Name } from './cluster.ts';
import type { Condition } from './invariants.ts';

/** A leader only raises its mark while the ISR is large enough, and never lowers it, not even when it's elected. */
export function watchMarks({ mayFall = false } = {}): Condition {
  const lastMarks = new Map<Name, number>();
  return (cluster) => {
    for (const id of brokers) {
      const { isLeader, highWatermark: mark, partition, minIsr } = cluster[id];
      const before = lastMarks.get(id) ?? mark;
      lastMarks.set(id, mark);
      if (!isLeader) continue;
      if (mark < before && !mayFall)
        return `The leader ${id} has lowered its mark from ${before} to ${mark}.`;
      if (mark > before && partition.isr.length < minIsr)
        return `${id} has raised its mark, although its ISR has fewer than ${minIsr} members.`;
    }
    return true;
  };
}

/** A leader makes one proposal for each version, and doesn't speak for an epoch that it hasn't heard of. */
export function watchMessages(trace: Trace, { mayReplace = false } = {}): Condition {
  const proposalForVersion = new Map<number, string>();
  let unread = 0;
  return (cluster) => {
    while (unread < trace.length) {
      const event = trace.at(unread++);
      if (event.kind !== 'send') continue;
      const [id, message] = [event.from as Name, event.message as Message];
      if (message.type === 'Records' && message.asked.epoch > cluster[id].partition.epoch)
        return `${id} has answered a fetch from epoch ${message.asked.epoch}, which it hasn't heard of.`;
      if (message.type !== 'AlterIsr' || mayReplace) continue;
      const isr = [...new Set(message.isr)].toSorted().join();
      const open = proposalForVersion.get(message.version) ?? isr;
      proposalForVersion.set(message.version, isr);
      if (isr !== open)
        return `${id} proposes the ISR ${isr}, but the controller may still accept its proposal ${open}.`;
    }
    return true;
  };
}
