import { withPreVote } from './figures.ts';

// More schedules for the guarantees that have a figure. The tests call them as `also.withAFreeVote()`.

/** A server that asks for pre-votes gives nothing away, not even to itself. */
export function withAFreeVote(): void {
  withPreVote(`
                              s1         s2         s3
    logs                      1 1 2      1 1 2      1 1
    s3 asks for votes in 5    no         ·                       its log is behind
    s1 asks about 6                      ·          ·
    s2 asks for votes in 5    yes                   ·`);
}

/** A pre-vote isn't a vote, neither for the server that asks nor against it. */
export function withVotes(): void {
  withPreVote(`
                              s1         s2         s3
    s2 asks for votes in 4    yes                   ·
    s3 asks about 5           yes        ·
    s3 asks for votes in 4    no         ·                       s2 has the vote of term 4`);
  withPreVote(`
                              s1         s2         s3         s4
    logs                      1 1 2      1 1 2      1 1        1 1 2
    s3 asks for votes in 5    no         ·                     ·            its log is behind
    s2 asks about 6           yes                   ·          ·
    s4 asks for votes in 5    yes        ·          ·                       s1's vote is still free`);
}

/** Old answers say nothing, whether they arrive late or were counted before. */
export function withAnswersThatDoNotCount(): void {
  withPreVote(`
                              s1         s2         s3         s4
    s3 leads 4                follows    ·                     ·
    200 ms later
    s1 asks about 5                      yes        no         ·
    s1 doesn't run                                                          2 of 4 isn't a majority
    s3 leads 4                follows    ·                     ·            the leader is back
    200 ms later
    s1 asks about 5                      ·          ·          yes
    s1 doesn't run                                                          2 of 4 have said yes since then
    s1 asks about 5                      yes        ·          yes
    s3 leads 4                follows    ·                     ·            it's back again
    s1 doesn't run`);
  withPreVote(`
                              s1         s2         s3
    s1 asks about 4                      yes        yes
    s1 restarts
    s1 doesn't run                                               it hasn't asked since then
    s1 asks about 4                      yes        yes
    s3 asks for votes in 4    yes        ·
    s1 asks about 5                      ·          ·
    s1 doesn't run                                               that was about term 4`);
}
