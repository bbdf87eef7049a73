import type { TraceEvent } from '../../harness/engine/simulator/trace.ts';
import type { Storyboard } from '../../harness/web/stage/storyboard.ts';
import type {
  Message,
  Operation,
} from '../../solutions/03-linearizable-register/linearizable-register.ts';

/** Shared by the stories of reads and writes: three replicas, and replies from two of them. */
export const register: Omit<Storyboard, 'people' | 'stops'> = {
  servers: ['r1', 'r2', 'r3'],
  shapes: { new: 'burst' },
  carries({ message }) {
    const sent = message as Message;
    if (sent.type === 'fetch') return '?';
    return 'value' in sent && sent.value !== null ? String(sent.value) : undefined;
  },
  has(event) {
    if (event.kind === 'write') return (event.value as { value?: string }).value;
    if (isStore(event)) return String((event.message as { value: unknown }).value);
    return about(event).invoked?.value?.toString() ?? about(event).value;
  },
  count: {
    needed: 2,
    begins: (event) => (about(event).invoked ? [] : undefined),
    ends: (event) => isStore(event) || 'responded' in about(event),
  },
};

/** A client tells a replica about a value: a write, or the one that a read is about to return. */
export function isStore(event: TraceEvent): event is Extract<TraceEvent, { kind: 'send' }> {
  return event.kind === 'send' && (event.message as Message).type === 'store';
}

export function about(event: TraceEvent): {
  readonly invoked?: Operation;
  readonly responded?: number;
  readonly value?: string;
} {
  return event.kind === 'note' ? Object(event.about) : {};
}

/** A stored value with only the counter of its version: 'new' (2). */
export function shortVersions(text: string): string {
  return text.replace(
    /\{ version: \{ counter: (\d+), writer: '(\w+)' \}, value: (.*) \}/,
    '$3 ($1)',
  );
}
