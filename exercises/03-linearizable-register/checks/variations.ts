import { figure } from './figures.ts';

// More schedules for the guarantees that have a figure. The tests call them as `also.withTwoWriters()`.

/** Alice and carol write at the same time, so both choose the same counter. Their versions still differ. */
export function withTwoWriters(): void {
  figure(`
                         r1            r2            r3
    at first             old           old           old
    alice writes new     old           old           ·
    carol writes newer   old           old           ·
    alice is done        stored        ·             stored
    carol is done        ·             stored        stored`);
}

/** Half of the replicas aren't a majority. */
export function withFourReplicas(): void {
  figure(`
                         r1            r2            r3            r4
    at first             old           old           new           old
    alice reads new      old           old           new           ·`);
}
