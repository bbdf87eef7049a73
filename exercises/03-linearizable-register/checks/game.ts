// The moves of the game, in which attendees draw runs that catch mutants: programs with one bug each.
// shared/register/game-verbs.ts plays the rows. A move's `deed` is the text of its row, `means` labels its button, and
// `rule` explains a wrong prediction.
import type { Game } from '#harness';

const REPLIES = ['·', 'has [null|x|y|0]', 'late'];
const VERSION_RULE =
  'A replica has the newest value that it got: the higher counter wins, then the name, and small letters beat capitals. A write counts on from the first majority of replies, or from its own last counter.';
const QUORUM_RULE =
  'With acks from a majority, a write is done, and a read returns the newest value among the first majority of replies. Only answers to this operation count, one for each replica. After 200 ms, the client gives up.';
const OUTCOME = '→ [waits|done|gave up|null|x|y|0]';

/** What attendees can draw: `npm run catch 03`. */
export default {
  legend:
    "Answers arrive from left to right. none means that the request doesn't arrive, and late that the answer is held up. A client sends the value of its write, or the write-back of its read. After → comes the state of its last operation, which has 200 ms. Replicas begin with null. x 9.dan is a value with its version.",
  begin: `
                           r1          r2          r3
    alice writes x         has null    has null    ·
    alice sends → done     acks        ·           acks`,
  // The fewest and the most replicas that a run may have.
  sizes: [3, 5],
  // `{a|b}` is the player's choice, and `[a|b]` a prediction of what the code does.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // prettier-ignore
  moves: [
    { deed: '{alice|bob|carol} writes {x|y|0}', means: 'begin a write', answers: REPLIES, rule: VERSION_RULE },
    { deed: '{alice|bob|carol} reads', means: 'begin a read', answers: REPLIES, rule: VERSION_RULE },
    { deed: `{alice|bob|carol} sends ${OUTCOME}`, means: 'send the value',
      answers: ['·', 'acks', 'late'], rule: QUORUM_RULE },
    { deed: `{alice|bob|carol} hears ${OUTCOME}`, means: 'a late answer arrives',
      answers: ['·', 'reply', 'ack'], rule: QUORUM_RULE },
    // All of an operation's time, half of it, or nearly all.
    { deed: 'wait {200|100|190} ms', means: 'time passes' },
    // The versions catch wrong comparisons: Eve is below dan only by its capital, dan and dora begin alike, and as text,
    // 10 comes before 9.
    { deed: 'at first', isFirst: true, means: 'set first values',
      answers: ['·', 'x 1.Eve', 'y 1.dan', 'x 1.dora', 'x 9.dan', 'y 10.dan', 'x 9999.dan'] },
  ],
} satisfies Game;
