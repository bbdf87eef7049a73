// The moves of the game, in which attendees draw runs that catch mutants: programs with one bug each. p1 to p3 are the
// proposers of Paxos, and a1, a2, … its acceptors. verbs.ts plays the rows. A move's `deed` is the text of its row,
// `means` labels its button, and `rule` explains a wrong prediction.
import type { Game } from '#harness';

/** An acceptor's answers to a prepare. `reports x` is a promise which says that it has accepted x. */
const PREPARE_CELLS = ['·', 'promises', 'reports {x|y|z}', 'refuses'];
const PROMISE_RULE =
  'An acceptor promises a ballot above its last promise, and reports the value that it accepted last.';

/** What attendees can draw: `npm run catch 05`. */
export default {
  legend:
    "none means that the request doesn't arrive. p1 wants x, p2 y and p3 z, until a restart loses its client. Each new ballot of a proposer is one round higher than its last. In the same round, p3's ballot is above p2's, and p2's above p1's. 'accepts late' holds the answer up, and 'any answer' can deliver a request twice.",
  begin: `
                       a1            a2            a3
    p1 prepares        promises      promises      ·
    p1 proposes x      accepts       accepts       ·`,
  // The fewest and the most acceptors that a run may have.
  sizes: [2, 5],
  // `{a|b}` is the player's choice, `{*}` any numbered column, and `[a|b]` a prediction of what the code does.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // prettier-ignore
  moves: [
    { deed: '{p1|p2|p3} prepares', means: 'prepare', answers: PREPARE_CELLS, rule: PROMISE_RULE },
    { deed: '{p1|p2|p3} proposes [x|y|z|nothing]', means: 'propose',
      answers: ['·', 'accepts', 'refuses', 'accepts late', 'any answer'],
      rule: 'With promises from a majority, it proposes the value of the highest reported ballot, or else its own. An acceptor accepts unless it has promised a higher ballot.' },
    { deed: '{p1|p2|p3} tries again', means: 'try a new ballot', answers: PREPARE_CELLS, rule: PROMISE_RULE },
    { deed: '{p1|p2|p3} hears again', means: 'a late answer arrives',
      answers: ['·', 'promises', 'reports {x|y|z}', 'accepts'] },
    { deed: '{p1|p2|p3} restarts', means: 'restart a proposer' },
    { deed: '{p1|p2|p3} wants {x|y|z}', means: 'a new client' },
    { deed: '{*} restarts', means: 'restart an acceptor' },
    { deed: '{p1|p2|p3} learns [x|y|z|nothing]', means: "check what's learned",
      rule: 'A proposer learns a value when it hears that a majority has accepted it in its present ballot.' },
    // For the whole run, the letter stands for a falsy value, or for a text of characters that look like separators.
    { deed: '{x|y|z} is {0|punctuation}', isFirst: true, means: 'use an odd value' },
  ],
} satisfies Game;
