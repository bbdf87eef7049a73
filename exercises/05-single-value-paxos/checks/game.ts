import type { Game } from '#harness';

const PROMISES = ['·', 'promises', 'reports {x|y|z}', 'refuses'];
const PROMISING =
  'An acceptor promises a ballot above its last promise, and reports the value that it accepted last.';

/** What attendees can draw: `npm run catch 05`. */
export default {
  legend:
    "none means that the request doesn't arrive. p1 wants x, p2 y and p3 z, until a restart loses its client. Each new ballot of a proposer is one round higher than its last. In the same round, p3's ballot is above p2's, and p2's above p1's. 'accepts late' holds the answer up, and 'any answer' can deliver a request twice.",
  begin: `
                       a1            a2            a3
    p1 prepares        promises      promises      ·
    p1 proposes x      accepts       accepts       ·`,
  sizes: [2, 5],
  // `{a|b}` is the player's choice, `{*}` any numbered column, and `[a|b]` a prediction of what the code does.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // prettier-ignore
  moves: [
    { deed: '{p1|p2|p3} prepares', means: 'prepare', answers: PROMISES, rule: PROMISING },
    { deed: '{p1|p2|p3} proposes [x|y|z|nothing]', means: 'propose',
      answers: ['·', 'accepts', 'refuses', 'accepts late', 'any answer'],
      rule: 'With promises from a majority, it proposes the value of the highest reported ballot, or else its own. An acceptor accepts unless it has promised a higher ballot.' },
    { deed: '{p1|p2|p3} tries again', means: 'try a new ballot', answers: PROMISES, rule: PROMISING },
    { deed: '{p1|p2|p3} hears again', means: 'a late answer arrives',
      answers: ['·', 'promises', 'reports {x|y|z}', 'accepts'] },
    { deed: '{p1|p2|p3} restarts', means: 'restart a proposer' },
    { deed: '{p1|p2|p3} wants {x|y|z}', means: 'a new client' },
    { deed: '{*} restarts', means: 'restart an acceptor' },
    { deed: '{p1|p2|p3} learns [x|y|z|nothing]', means: "check what's learned",
      rule: 'A proposer learns a value when it hears that a majority has accepted it in its present ballot.' },
    { deed: '{x|y|z} is {0|punctuation}', isFirst: true, means: 'use an odd value' },
  ],
} satisfies Game;
