import { LARGE } from '#harness';
import { COLLECT_MS } from './network.ts';
import { afterManyReads, THREE, withOneWrite } from './scripts.ts';
import { afterLosses, LOSSES } from './setbacks.ts';

// Runs in which clients only read, so no disk has anything to store.

/** Not every hundredth read may write, either, nor one that's asked again. */
export function withManyReads(): void {
  const many = afterManyReads(LARGE.many);
  many.network.mustNotHaveWritten(many.since);
  withAnEarlyReadRepeated();
  for (const lost of LOSSES) {
    const { network, since } = afterLosses(lost, LARGE.setbacks, { mayFail: true });
    network.mustNotHaveWritten(since);
  }
}

/** It's confirmed, but the first entry of the term takes its time. */
function withAnEarlyReadRepeated(): void {
  const network = withOneWrite(THREE);
  network.elect('s2', ['s1', 's3']);
  const since = network.world.trace.length;
  network.read('bob', 's2');
  for (let n = 0; n < LARGE.setbacks; n++) {
    network.ask('s2', ['s1', 's3']);
    network.hear('s2', ['s1', 's3']);
    network.world.call('bob', 'asks again', (it) => it.timeout('refused')).runFor(COLLECT_MS);
  }
  network.mustNotHaveWritten(since);
}
