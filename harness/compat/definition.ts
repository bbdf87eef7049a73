import type { Cluster, ProtocolDefinition } from '../engine/scripted/protocol/definition.ts';
import type { Typed } from '../engine/scripted/protocol/history.ts';
import type { Row } from '../engine/scripted/schedule.ts';
import type { Verbs } from './undeclared-verbs.ts';

/** @deprecated Use `ProtocolDefinition`. */
export interface Definition<
  M extends Typed,
  Name extends string,
  S = unknown,
> extends ProtocolDefinition<M, Name, S> {
  readonly cluster: (size: number, rows: readonly Row[]) => Cluster;
  readonly verbs: Verbs<M, S>;
}
