import type { Trace, TraceEvent } from '../../engine/simulator/trace.ts';
import { label } from '../../engine/story/label.ts';
import { originsIn } from '../wording.ts';
import { envelopeOf, type Exchanges } from './exchanges.ts';
import { outlineOf } from './shapes.ts';

/** All that follows from one call, timer or fault, such as one pass of a polling loop. */
export interface Round {
  /** The round that set its timer. */
  readonly parent: Round | undefined;
  /** The outlines of its messages. A loop without a timer begins a new round when it sends one again. */
  readonly sent: Set<string>;
}

/** The round of each entry, by its index. */
export function roundsIn(trace: Trace, exchanges: Exchanges): readonly Round[] {
  const origins = originsIn(trace);
  const rounds: Round[] = [];
  const isInHandler = (timeout: TraceEvent) => {
    const origin = origins.get(timeout.index);
    return (
      origin?.kind === 'deliver' &&
      exchanges.around(origin).some(({ kind, index }) => kind === 'send' && index > timeout.index)
    );
  };
  for (const event of trace.events) {
    const [request = event] = exchanges.around(event);
    const parent = rounds[request === event ? (event.cause ?? -1) : request.index];
    const asks = event.kind === 'send' && !envelopeOf(event).$response;
    const outline = asks ? `${event.from} ${event.to} ${outlineOf(label(event.message))}` : '';
    const isNew = event.kind === 'timeout' ? !isInHandler(event) : parent?.sent.has(outline);
    const round = parent === undefined || isNew ? { parent, sent: new Set<string>() } : parent;
    if (asks) round.sent.add(outline);
    rounds.push(round);
  }
  return rounds;
}
