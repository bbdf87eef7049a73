// The rows that put a leader under load, and check that each read meets its deadline. loads.ts generates them. The reads
// come from kiosks: clients that have many reads open at once.
import { ANY, verbsFor } from '#harness';
import { type Client, KIOSKS, type LoadClient, confusableRead } from './client.ts';
import { conditionsOf, others, reached } from './exchange.ts';
import { expectValues } from './obligations.ts';
import { type ReadRun, requestKey } from './state.ts';
import { describeLoad } from './stuck-reads.ts';

const verb = verbsFor<ReadRun>({
  patient: ['patient'],
  odd: ['with odd numbers'],
  // For the failure message: `s1 was cut off for 40 days`.
  description: /[\w']+(?: \w+)*/,
});

/** With quick replies, a write is done after this time. */
const COMMIT_MS = 4;

export const loadVerbs = [
  // Sets the time of a round trip to the followers, and the time from committing an entry to applying it.
  verb(
    '{who} takes {replyMs:number} ms for replies and {applyMs:number} to apply',
    (run, { who, replyMs, applyMs }) => {
      const conditions = conditionsOf(run);
      for (const id of others(run, who)) run.slow(id, who, replyMs - conditions.replyMs);
      Object.assign(conditions, { replyMs, applyMs });
    },
  ),

  // Plans the requests of a load. A `patient` read is only repeated when it's refused, so one that was forgotten stays
  // open. `odd numbers` are ids that a server could confuse.
  verb(
    '{who} faces {writes:number} writes and {reads:number}[ {patient}] reads[ {odd}], {times:number} times, every {gapMs:number} ms',
    (run, { who, writes, reads, patient, odd, times, gapMs }) => {
      const conditions = conditionsOf(run);
      const retries = patient && !conditions.isAfterLoss ? 'when refused' : 'always';
      conditions.currentLoad = describeLoad(reads, gapMs, writes);
      run.history.state.silence = undefined;
      for (let nth = 0; nth < times; nth++) {
        // The reads come just when the writes are done, which alice begins `COMMIT_MS` earlier.
        const atMs = run.nowMs + nth * gapMs + (writes > 0 ? COMMIT_MS : 0);
        for (let n = 0; n < writes; n++) {
          const write = (it: object) => (it as Client).writes(`v${atMs}.${n}`, who);
          run.callAt(atMs - COMMIT_MS, 'alice', 'goes on', write);
        }
        for (let n = 0; n < reads; n++) {
          const next = conditions.readCount++;
          const [client, id] = odd ? confusableRead(next) : [KIOSKS[1], next];
          conditions.openReads.set(requestKey(client, id), { client, id, atMs });
          run.callAt(atMs, client, `turns to ${who}`, (it) =>
            (it as LoadClient).sendRead(id, who, retries),
          );
        }
      }
    },
  ),

  // Announces the fault that the next rows inject. All deadlines wait until the row `serves`. In a stall, no message
  // gets lost, so no client has to ask again.
  verb('{trouble:loss|stall}: {description}', (run, { trouble, description }) => {
    const conditions = conditionsOf(run);
    const currentLoad = conditions.currentLoad
      ? `${conditions.currentLoad}, and ${description}`
      : description;
    Object.assign(conditions, { fault: trouble, currentLoad, faultEndedMs: Infinity });
  }),

  // The kiosks don't wait for their reads any more.
  verb('abandon', (run) => {
    for (const id of KIOSKS) run.call(id, 'gives up', (it) => (it as LoadClient).stopRetrying());
    conditionsOf(run).openReads.clear();
  }),

  // Any fault is over. With the row's followers, the leader has to answer all open reads in time.
  verb('{who} serves', { cells: [ANY] }, (run, row) => {
    const conditions = conditionsOf(run);
    if (conditions.fault) conditions.faultEndedMs = run.nowMs;
    expectValues(run, row.who, reached(row));
    conditions.previousLoad = conditions.currentLoad || conditions.previousLoad;
    conditions.isAfterLoss = conditions.fault === 'loss';
    conditions.fault = undefined;
  }),
];
