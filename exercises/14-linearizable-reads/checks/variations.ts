import { figure } from './figures.ts';

// Figures that differ from those in the test file in one respect.

export const withTheOldLeaderAgain = figure(`
                              s1        s2        s3
    s1 leads                            votes
    s1 lags
    alice writes x at s1                stores    stores
    s1 restarts
    s1 leads                                      votes
    s1 commits                                    stores`);

export const withNothingWritten = figure(`
                              s1        s2        s3
    s1 leads                            votes
    s1 replicates                       stores    stores
    bob reads at s1
    bob gets nothing                    talks     talks
    alice writes x at s1                stores    ·
    carol reads at s3
    carol gets x                        talks     talks`);

export const withAWriteThatGetsLost = figure(`
                              s1        s2        s3
    s1 leads                            votes
    alice writes x at s1                stores    stores
    alice writes y at s1
    bob reads at s1
    s1 asks                             answers   answers
    s2 leads                  ·                   votes
    carol reads at s2
    carol gets x              ·                   talks`);

export const withAFollowerThatOnlyVoted = figure(`
                              s1        s2        s3        s4        s5
    s1 leads                            votes     votes
    alice writes x at s1                stores    stores    stores    stores
    s5 leads                  ·         ·         votes     votes
    s5 replicates             ·         stores    ·         stores
    alice writes y at s5      ·         stores    ·         stores
    bob reads at s1
    s1 asks                             ·         repeats   ·         ·`);

export const withOneOldAndOneNewAnswer = figure(`
                              s1        s2        s3        s4        s5
    s1 leads                            votes     votes
    alice writes x at s1                stores    stores    stores    stores
    bob reads at s1
    s1 asks                             ·         answers   ·         ·
    s5 leads                  ·         ·         votes     votes
    alice writes y at s5      ·         ·         stores    stores
    carol reads at s1
    s1 asks                             answers   ·         ·         ·`);

export const withTheSameClient = figure(`
                              s1        s2        s3
    s1 leads                            votes
    alice writes x at s1                stores    stores
    bob reads at s1
    s1 asks                             answers   late
    s2 leads                  ·                   votes
    alice writes y at s2      ·                   stores
    bob reads at s1
    s1 hears                            ·         answers`);

export const withoutARestart = figure(`
                              s1        s2        s3
    s1 leads                            votes
    alice writes x at s1                stores    stores
    bob reads at s1
    s1 asks                             late      ·
    s3 leads                  votes     votes
    s1 leads                            votes     votes
    s1 replicates                       stores    stores
    s2 leads                  ·                   votes
    alice writes y at s2      ·                   stores
    carol reads at s1
    s1 hears                            answers   ·`);

export const withALateQuestion = figure(`
                              s1        s2        s3
    s1 leads                            votes
    alice writes x at s1                stores    stores
    bob reads at s1
    s1 restarts
    s1 leads                            votes
    s1 replicates                       stores    stores
    s1 asks                             late      ·
    s2 leads                  ·                   votes
    alice writes y at s2      ·                   stores
    carol reads at s1
    s1 hears                            answers   ·`);

export const withAReadThatWaitsForTheNextTerm = figure(`
                              s1        s2        s3
    s1 leads                            votes
    alice writes x at s1                stores    stores
    s2 leads                  ·                   votes
    alice writes y at s2      ·                   stores
    bob reads at s1
    s1 lags
    s2 replicates             stores              stores
    s1 leads                            votes
    carol reads at s1
    s1 asks                             answers   answers`);

export const withALeaderThatHasRestarted = figure(`
                              s1        s2        s3
    s1 leads                            votes
    alice writes x at s1                stores    stores
    s1 restarts
    s1 leads                            votes
    bob reads at s1
    s1 asks                             answers   answers
    bob gets x                          talks     talks`);

export const withASecondTerm = figure(`
                              s1        s2        s3
    s1 leads                            votes
    alice writes x at s1                stores    stores
    bob reads at s1
    bob gets x                          talks     talks
    s2 leads                  votes               votes
    s2 replicates             stores              stores
    alice writes y at s2      stores              stores
    s1 leads                            ·         votes
    bob reads at s1
    s1 asks                             ·         answers
    bob gets y                          ·         talks`);

export const withANewLeaderThatLags = figure(`
                              s1        s2        s3
    s1 leads                            votes
    alice writes x at s1                stores    stores
    s2 leads                  ·                   votes
    s2 lags
    bob reads at s2
    s2 replicates             ·                   stores
    s2 asks                   ·                   answers
    s2 applies
    bob gets x                ·                   talks`);

export const withTwoReadsAndAWriteBetween = figure(`
                              s1        s2        s3
    s1 leads                            votes
    alice writes x at s1                stores    stores
    bob reads at s1
    s1 lags
    alice writes y at s1                stores    stores
    carol reads at s1
    s1 asks                             answers   answers
    s1 applies
    bob gets x or y                     talks     talks
    carol gets y                        talks     talks`);

export const withAValueThatComesBack = figure(`
                              s1        s2        s3
    s1 leads                            votes
    alice writes x at s1                stores    stores
    s1 lags
    alice writes y at s1                stores    stores
    alice writes x at s1
    bob reads at s1
    s1 asks                             answers   answers
    s1 applies
    carol reads at s1
    s1 asks                             answers   answers`);

export const withAFastClock = figure(`
                              s1        s2        s3
    s1 leads                            votes
    alice writes x at s1                stores    stores
    bob reads at s1
    bob gets x                          talks     talks
    s2 leads at once          ·                   votes
    alice writes y at s2      ·                   stores
    carol reads at s1`);

export const withTwoOfFiveDown = figure(`
                              s1        s2        s3        s4        s5
    s1 leads                            votes     votes
    alice writes x at s1                stores    stores    stores    stores
    bob reads at s1
    bob gets x                          talks     talks     ·         ·
    s2 crashes
    s3 crashes
    bob reads at s1
    bob gets x                          ·         ·         talks     talks`);

export const withOneOfFourDown = figure(`
                              s1        s2        s3        s4
    s4 crashes
    s1 leads                            votes     votes
    alice writes x at s1                stores    stores
    bob reads at s1
    bob gets x                          talks     talks`);
