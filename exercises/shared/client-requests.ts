// Reads and writes, each with the time at which its client begins it.
import { DISHES, type Process, type ProcessId, show, type Simulation } from '#harness';

/** A read or write that a client begins at some time. */
export interface ClientRequest {
  readonly atMs: number;
  readonly client: ProcessId;
  readonly op: 'read' | 'write';
  readonly key: string;
  /** What a write writes. Default: a value that depends on its place in the list. */
  readonly value?: string;
}

/** For `listOf`: gives a write a dish of its own instead of its default value, which may be falsy. */
export function plainerWrite<Request extends Pick<ClientRequest, 'op' | 'value'>>(
  all: readonly Request[],
): readonly (readonly Request[])[] {
  const value = DISHES.find((dish) => all.every((each) => each.value !== dish));
  return all.flatMap((request, i) =>
    value && request.op === 'write' && !request.value ? [all.with(i, { ...request, value })] : [],
  );
}

export function inWords({ atMs, client, op, key }: ClientRequest): string {
  return `at ${atMs} ms ${client} ${op}s ${key}`;
}

/** Schedules these requests. No value is written twice, and some are falsy. */
export function follow<P extends Process<never>>(
  world: Simulation<P>,
  requests: readonly ClientRequest[],
  act: (process: P, request: ClientRequest, value: string | number | boolean | null) => void,
): void {
  for (const [i, request] of requests.entries()) {
    const { atMs, client, op, key } = request;
    const value = request.value ?? ([0, '', false, null] as const)[i];
    const its = value === undefined ? `${client[0]}${i}` : value;
    const label = op === 'read' ? `reads ${key}` : `writes ${key} = ${show(its)}`;
    world.callAt(atMs, client, label, (process) => act(process, request, its));
  }
}
