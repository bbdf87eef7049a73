import type { TraceEvent } from '../simulator/trace.ts';
import { same } from '../simulator/same.ts';

type Forgot = Extract<TraceEvent, { kind: 'forgot' }>;

/**
 * Says in words what a crash did to a disk, such as "tears its last append to log". The trace's `forgot` entry only has
 * the values that are left, so this compares them with the writes before the crash.
 */
export function diskLoss(forgot: Forgot, events: readonly TraceEvent[]): string {
  const keys = forgot.keys.join(', ');
  if (forgot.left.length === 0) {
    const wasFlushed = (key: string) => valuesSinceFlush(key, forgot, events)[0] !== undefined;
    return forgot.keys.some(wasFlushed)
      ? `loses ${keys} from its disk`
      : `loses unflushed writes to ${keys}`;
  }
  const left = forgot.left[0]?.[1];
  const values = valuesSinceFlush(forgot.keys[0] ?? '', forgot, events);
  // Only a crash that takes all unflushed writes hits several keys.
  if (forgot.keys.length > 1 || same(left, values[0])) return `loses unflushed writes to ${keys}`;
  if (same(left, values.at(-1))) return `keeps its writes to ${keys}`;
  if (same(left, values.at(-2))) return `loses its last write to ${keys}`;
  return `${left}`.startsWith(`${values.at(-2) ?? ''}`)
    ? `tears its last append to ${keys}`
    : `loses an append to ${keys}, but keeps later ones`;
}

/** The flushed value under a key, and then the value after each write. */
function valuesSinceFlush(
  key: string,
  forgot: Forgot,
  events: readonly TraceEvent[],
): readonly unknown[] {
  let values: unknown[] = [undefined];
  for (const event of events.slice(0, forgot.index)) {
    if (event.process !== forgot.process) continue;
    if (event.kind === 'flush' || event.kind === 'restart') values = values.slice(-1);
    if (event.kind === 'forgot' && event.keys.includes(key))
      values = [new Map(event.left).get(key)];
    if (event.kind === 'write' && event.key === key) values.push(event.value);
    if (event.kind === 'append' && event.key === key)
      values.push(`${values.at(-1) ?? ''}${event.text}`);
  }
  return values;
}
