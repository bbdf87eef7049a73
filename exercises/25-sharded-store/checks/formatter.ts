// How the diagrams show a message and the clients, and how scripted runs and storms are told in turns.
import { atRequestsAndFaults, byFieldNames, type Formatter } from '#harness';
import { MAX_UNDELAYED_MS } from '../../shared/stores.ts';
import type { Answer, Move, Step, Transaction } from '../sharded-store.ts';
import { describeStep, says } from './jobs.ts';
import { stuckRequestIn, waitingIn } from './waiting.ts';

/** The fields of what the stub defines. An object with other fields is the design's own, even if it has the same type. */
const REQUESTS = ['id,steps,type', 'from,id,key,number,to,type'];
const STEPS = ['group,key', 'group,item,key'];

/** We only know the clients' messages, wherever they occur. The rest is told with the names of its fields. */
export const formatter: Formatter<{ type: string }> = {
  says: byFieldNames((part) => {
    const fields = Object.keys(part).sort().join();
    const message = part as Transaction | Move | Answer;
    if (STEPS.includes(fields)) return describeStep(part as Step);
    const isRequest = message.type === 'transaction' || message.type === 'move';
    return isRequest && REQUESTS.includes(fields) ? says(message) : undefined;
  }),
  stands({ process, sent, got }) {
    // Of all processes, only the clients have a state that we know.
    const message =
      process === 'clients' ? ((sent ?? got) as Transaction | Move | Answer) : undefined;
    return message && { is: sent ? `waiting for ${message.id}` : says(message) };
  },
  divides: atRequestsAndFaults({ says, maxLatencyMs: MAX_UNDELAYED_MS }),
  waiting: waitingIn,
  stuckRequest: stuckRequestIn,
};
