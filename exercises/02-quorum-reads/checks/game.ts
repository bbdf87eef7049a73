// The moves of the game, in which attendees draw runs that catch mutants: programs with one bug each.
// shared/register/game-verbs.ts plays the rows. A move's `deed` is the text of its row, `means` labels its button, and
// `rule` explains a wrong prediction.
import type { Game } from '#harness';

const REPLIES = ['·', 'has [null|x|y|0]', 'late'];
const VERSION_RULE =
  'A replica has the newest value that it got: the higher counter wins, then the name, and small letters beat capitals. A write counts on from its first R replies, or from its own last counter.';
const QUORUM_RULE =
  'A read returns the newest of its first R replies, and a write is done with W acks. Only answers to this operation count, one for each replica. After 200 ms, the client gives up.';

/** What attendees can draw: `npm run catch 02`. */
export default {
  legend:
    "Of five replicas, only r1 to r3 keep the keys. Their answers arrive from left to right. none means that the request doesn't arrive, and late that the answer is held up. A replica that crashes does so before its flush. After → comes the state of the client's last operation, which has 200 ms. At first R and W are 2, and key a has null. x 9.dan is a value with its version.",
  begin: `
                           r1          r2          r3
    bob reads → null       has null    ·           has null`,
  // `{a|b}` is the player's choice, `{*}` any numbered column, and `[a|b]` a prediction of what the code does.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // prettier-ignore
  moves: [
    { deed: '{alice|bob} writes {x|y|0}', means: 'begin a write', answers: REPLIES, rule: VERSION_RULE },
    { deed: '{alice|bob} sends → [waits|done|gave up]', means: 'send the value',
      answers: ['·', 'acks', 'late', 'crashes'], rule: QUORUM_RULE },
    { deed: '{alice|bob} reads → [waits|null|x|y|0]', means: 'read', answers: REPLIES, rule: `${VERSION_RULE} A read returns the newest of its first R replies.` },
    { deed: '{alice|bob} repairs', means: 'repair after a read',
      answers: ['·', 'gets [x|y|0]'], rule: 'A repair has the value that the read returned.' },
    { deed: '{alice|bob} hears → [waits|done|gave up|null|x|y|0]', means: 'a late answer arrives',
      answers: ['·', 'reply', 'ack'], rule: QUORUM_RULE },
    { deed: 'wait {200|100} ms', means: 'time passes' },
    { deed: '{*} restarts', means: 'restart a replica' },
    // Aa and BB have the same hash with the usual factor 31.
    { deed: 'use {R = 3|R = 2|W = 3|W = 2|key b|key a|key Aa|key BB}', means: 'change quorum or key' },
    // The versions catch wrong comparisons: Dan and dan differ only in a capital, and as text, 10 comes before 9.
    { deed: 'at first', isFirst: true, means: 'set first values',
      answers: ['·', 'x 1.Dan', 'y 1.dan', 'x 9.dan', 'y 10.dan', 'x 999.dan'] },
  ],
} satisfies Game;
