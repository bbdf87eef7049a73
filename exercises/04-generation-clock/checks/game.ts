// The moves of the game, in which attendees draw runs that catch mutants: programs with one bug each. The coordinator
// east runs for leader: it asks the replicas r1, r2, … to promise it a generation. west and northwest are rival
// coordinators. verbs.ts plays the rows. A move's `deed` is the text of its row, `means` labels its button, and `rule`
// explains a wrong prediction.
import type { Game } from '#harness';

/** What can come of a request for a promise at one replica. The legend below explains the words. */
const PREPARE_CELLS = ['·', 'promises', 'rejects', 'late', 'crashes'];
const PROMISE_RULE =
  'A replica promises only a generation above all that it has promised or accepted.';
const ACCEPT_RULE =
  'A replica accepts a value unless it has promised or accepted a higher generation.';

/** What attendees can draw: `npm run catch 04`. */
export default {
  legend:
    "Answers arrive from left to right. none means that the request doesn't arrive, and late that the answer is held up. Whoever crashes does so before its flush, and restarts. The programs play east and the replicas. You play east's rivals, which write in the last generation that a majority promised them.",
  begin: `
                          r1          r2          r3
    east runs with 1      promises    promises    ·`,
  // The fewest and the most replicas that a run may have.
  sizes: [3, 5],
  // `{a|b}` is the player's choice, `{*}` any numbered column, and `[a|b]` a prediction of what the code does.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // prettier-ignore
  moves: [
    // The player predicts east's generation. It counts from 1, or from 2001 once it has heard of a rival's 2000.
    { deed: 'east runs with [1|2|3|4|5|6|7|8|9|10|11|12|13|14|15|2001|2002|2003|2004|2005]', means: 'east runs for leader', answers: PREPARE_CELLS,
      rule: `East takes the next number above its last one, and above all that rejects have reported since its restart. ${PROMISE_RULE}` },
    { deed: 'east writes [x|nothing]', means: 'east writes', answers: ['·', 'accepts', 'rejects', 'late'],
      rule: `East leads once a majority has promised its last run, until it hears of a higher generation, runs again or restarts. ${ACCEPT_RULE}` },
    // The names end alike, which catches code that compares only a part of a name. 9 and 10 catch generations that are
    // compared as text, and 2000 is far ahead of any that east reaches by counting.
    { deed: '{west|northwest} asks with {1|2|3|9|10|2000}', means: 'a rival runs', answers: ['·', 'promises', 'rejects', 'crashes'], rule: PROMISE_RULE },
    // 0 catches code that takes a falsy value for none.
    { deed: '{west|northwest} writes {y|0}', means: 'a rival writes', answers: ['·', 'accepts', 'rejects'], rule: ACCEPT_RULE },
    { deed: 'east asks again', means: "repeat east's request", answers: PREPARE_CELLS, rule: PROMISE_RULE },
    // A replica's last promise, its last reject, or its oldest answer of any type.
    { deed: 'east hears', means: 'a late answer arrives', answers: ['·', 'promise', 'reject', 'oldest'] },
    { deed: 'east {restarts|crashes in run()|pauses for an hour}', means: 'crash or pause east' },
    { deed: '{*} restarts', means: 'restart a replica' },
  ],
} satisfies Game;
