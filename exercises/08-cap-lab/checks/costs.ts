// The table of latencies, the "else" of PACELC: without a partition, an operation waits for no message, or for at least a
// round trip, depending on its mode.
import { GRACE_MS, type ProcessId, refuseCell, unexpected, verbsFor } from '#harness';
import { operations } from '../../shared/client-operations.ts';
import type { Mode } from '../cap-lab.ts';
import { isLocal, MODES, NODES } from './cluster.ts';
import { APART_MS, playRequests, type TimedRequest } from './cut-runs.ts';
import { caseTable } from './protocol.ts';
import { answeredInWords } from './wording.ts';

const verb = verbsFor<object>({ mode: MODES });
const COSTS = ['nothing', 'a round trip'];

/** For an `example`: checks each mode's row in clusters of several sizes, on a fast and a slow network. */
export const costs = caseTable([
  verb('{mode}', { in: { 'a read': COSTS, 'a write': COSTS } }, (_, { mode, answers }) => {
    for (const [operation, cell] of answers) {
      const op = operation === 'a read' ? 'read' : 'write';
      const right = isLocal(mode as Mode, op) ? 'nothing' : 'a round trip';
      if (cell !== right) refuseCell(cell, `In mode ${mode}, ${operation} costs ${right}.`);
    }
    for (const size of [3, 4, 5])
      for (const latencyMs of [2, SLOW_MS]) checkCosts(mode as Mode, answers, size, latencyMs);
  }),
]);

const REQUESTS_PER_NODE = 4;
/** A round trip then takes longer than a node may take to react, so a local answer can't have waited for one. */
const SLOW_MS = GRACE_MS / 2 + 5;

function checkCosts(
  mode: Mode,
  drawn: ReadonlyMap<string, string>,
  size: number,
  latencyMs: number,
) {
  // Each node writes and reads, and then again.
  const asked = Array.from({ length: REQUESTS_PER_NODE * size }, (_, i): TimedRequest => {
    const node = NODES[Math.floor(i / REQUESTS_PER_NODE)] as ProcessId;
    return { atMs: APART_MS * i, node, op: i % 2 === 0 ? 'write' : 'read' };
  });
  const run = { mode, sides: [NODES.slice(0, size)], cutAtMs: Infinity, healedAtMs: Infinity };
  const { trace } = playRequests(run, asked, latencyMs);
  for (const each of operations<{ readonly mode: Mode }>(trace)) {
    const ms = (each.end?.at ?? Infinity) - (each.at ?? 0);
    const isFree = drawn.get(`a ${each.op}`) === 'nothing';
    if (isFree ? ms <= GRACE_MS : ms >= 2 * latencyMs && ms < Infinity) continue;
    const why = isFree
      ? "It doesn't have to ask anybody, so it shouldn't wait."
      : `It can't have asked a majority, because that takes at least ${2 * latencyMs} ms.`;
    const sentence =
      ms < Infinity
        ? `${answeredInWords(each)} after ${ms} ms. ${why}`
        : `${each.by} never answered a ${each.op} in mode ${mode}.`;
    unexpected(sentence, trace, trace.at(each.index ?? 0), trace.events[each.end?.index ?? -1]);
  }
}
