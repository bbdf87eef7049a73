// The moves of the game in which players draw a run that catches wrong servers. `{*}` is any server, `{a|b}` a choice
// and `[a|b]` a prediction. `own` has the cells of the server that acts, and `answers` those of the others.
import type { Game } from '#harness';

/** Tells the player how to predict what a read gets. */
const READ_RULE =
  'A read needs a yes from a majority, the leader included, to a question sent since it began. A server in a later term says no, and that ends the lead. The leader must also have applied its empty entry, and all that was committed when the read began. Then it gives the last write that it has applied. It forgets its reads when it restarts or wins again.';

/** What attendees can draw: `npm run catch 14`. */
export default {
  legend:
    "none means that nothing reaches a server. The value begins as null. Only its voters hear of a new leader, and 'at once' takes a fast clock. A leader commits and applies its log once a majority stores it, itself included. For each read, it asks the others whether it still leads. An answer arrives once, twice, or late.",
  begin: `
                             s1         s2         s3
    s1 leads after 300 ms    ·          votes      ·
    s1 writes x              ·          stores     stores
    s1 reads for bob         gives x    answers    answers`,
  sizes: [3, 5],
  // `{a|b}` is the player's choice, `{*}` any numbered column, and `[a|b]` a prediction of what the code does.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // prettier-ignore
  moves: [
    { deed: '{*} leads {after 300 ms|at once}', means: 'elect a leader', answers: ['·', 'votes'] },
    { deed: '{*} writes {x|y|z}', means: 'write', answers: ['·', 'stores'] },
    { deed: '{*} replicates', means: 'replicate', answers: ['·', 'stores'] },
    { deed: '{*} reads for {bob|carol}', means: 'read',
      answers: ['·', 'answers', 'twice', 'late'], own: ['waits', 'gives {x|y|z|null}'], rule: READ_RULE },
    { deed: '{*} hears', means: 'late answers arrive', answers: ['·', 'answers'] },
    { deed: '{*} gets through', means: 'lost questions arrive', answers: ['·', 'answers', 'late'] },
    { deed: '{bob|carol} now [waits|gets x|gets y|gets z|gets null]', means: 'check a read', rule: READ_RULE },
    { deed: '{*} {lags|applies}', means: 'stop or resume applying' },
    { deed: '{*} restarts', means: 'restart a server' },
  ],
} satisfies Game;
