import type { Game } from '#harness';

const PROMISES = ['·', 'promises', 'rejects', 'late', 'crashes'];
const PROMISING =
  'A replica promises only a generation above all that it has promised or accepted.';
const ACCEPTING =
  'A replica accepts a value unless it has promised or accepted a higher generation.';

/** What attendees can draw: `npm run catch 04`. */
export default {
  legend:
    "Answers arrive from left to right. none means that the request doesn't arrive, and late that the answer is held up. Whoever crashes does so before its flush, and restarts. The programs play east and the replicas. You play east's rivals, which write in the last generation that a majority promised them.",
  begin: `
                          r1          r2          r3
    east runs with 1      promises    promises    ·`,
  sizes: [3, 5],
  // `{a|b}` is the player's choice, `{*}` any numbered column, and `[a|b]` a prediction of what the code does.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // prettier-ignore
  moves: [
    { deed: 'east runs with [1|2|3|4|5|6|7|8|9|10|11|12|13|14|15|2001|2002|2003|2004|2005]', means: 'east runs for leader', answers: PROMISES,
      rule: `East takes the next number above its last one, and above all that rejects have reported since its restart. ${PROMISING}` },
    { deed: 'east writes [x|nothing]', means: 'east writes', answers: ['·', 'accepts', 'rejects', 'late'],
      rule: `East leads once a majority has promised its last run, until it hears of a higher generation, runs again or restarts. ${ACCEPTING}` },
    { deed: '{west|northwest} asks with {1|2|3|9|10|2000}', means: 'a rival runs', answers: ['·', 'promises', 'rejects', 'crashes'], rule: PROMISING },
    { deed: '{west|northwest} writes {y|0}', means: 'a rival writes', answers: ['·', 'accepts', 'rejects'], rule: ACCEPTING },
    { deed: 'east asks again', means: "repeat east's request", answers: PROMISES, rule: PROMISING },
    { deed: 'east hears', means: 'a late answer arrives', answers: ['·', 'promise', 'reject', 'oldest'] },
    { deed: 'east {restarts|crashes in run()|pauses for an hour}', means: 'crash or pause east' },
    { deed: '{*} restarts', means: 'restart a replica' },
  ],
} satisfies Game;
