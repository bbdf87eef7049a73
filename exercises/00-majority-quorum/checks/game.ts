// The moves of the game, in which attendees draw runs that catch mutants: programs with one bug each. verbs.ts plays the
// rows. A move's `deed` is the text of its row, `means` labels its button, and `rule` explains a wrong prediction.
import type { Game } from '#harness';

const VOTES = ['·', 'yes', 'no'];
const OUTCOMES = ['·', 'reached', 'failed'];
const SOME_REPLICAS = '{r1, r2, r3|r3, r2, r1|r1, r2|r2, r1|r1, r2, r11|r1}';
const rule =
  'Only the first answer of each replica that was asked counts. More than half say yes: reached. At least half say no: failed. A request has only one outcome.';

/** What attendees can draw: `npm run catch 00`. */
export default {
  legend:
    'anna asks replicas for their votes. Their answers arrive from left to right, and none means that no answer arrives. r11 and constructor are replicas with odd names. ben is a second coordinator, with a request of his own.',
  begin: `
                  r1      r2      r3      anna
    anna asks     yes     ·       ·       ·
    anna hears    ·       yes     ·       reached`,
  // The fewest and the most replicas that a run may have.
  sizes: [2, 5],
  // `{a|b}` is the player's choice, and `[a|b]` a prediction of what the code does.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // prettier-ignore
  moves: [
    { deed: 'anna asks', means: 'anna asks all', answers: VOTES, own: OUTCOMES, rule },
    { deed: `anna asks ${SOME_REPLICAS}`, means: 'anna asks some', answers: VOTES, own: OUTCOMES, rule },
    { deed: 'anna hears', means: 'more answers arrive', answers: VOTES, own: OUTCOMES, rule },
    // r11 begins like r1, and every plain object seems to have the key `constructor`. `in` has the cells of a named
    // column.
    { deed: '{r11|constructor} says {yes|no}', means: 'a stranger answers', in: { anna: OUTCOMES }, rule },
    { deed: 'anna waits', means: 'time runs out', own: ['·', 'timed out'],
      rule: 'A request times out unless it already has an outcome.' },
    // ben has one more choice: the very array that anna's collector got.
    { deed: `ben asks ${SOME_REPLICAS.replace('}', "|anna's list}")}`, means: 'ben asks, too' },
    { deed: 'ben notes [nothing|reached|failed]', means: 'ben gets answers', answers: VOTES, rule },
  ],
} satisfies Game;
