// The moves of the game in which players draw a run that catches wrong servers. `{*}` is any server and `{a|b}` a
// choice. `own` has the cells of the server that acts, and `answers` those of the others.
import type { Game } from '#harness';

const APPLIED = 'applied {0|1|2|3|4|5|6|7|8|9|10|11|12}';
/** Tells the player how to predict a follower's cell. */
const FOLLOWER_RULE =
  'A follower applies what the leader had applied before this row, or refuses if its own term is later.';

/** What attendees can draw: `npm run catch 11`. */
export default {
  legend:
    "none means that nothing reaches a server. All begin in term 3 with the log 1a: the command a, from term 1. 3'' is an empty entry. Only its voters hear of a new leader, and what it sends right after a write gets lost. “applied 2” means that a server has applied two entries by the end of the row.",
  begin: `
                            s1           s2           s3
    s1 leads                ·            votes        ·
    s1 gets x from alice    takes it     ·            ·
    s1 tells                ·            applied 0    ·`,
  sizes: [3, 4],
  // `{a|b}` is the player's choice, and `{*}` any numbered column.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // prettier-ignore
  moves: [
    { deed: '{*} leads', means: 'elect a leader', answers: ['·', 'votes'] },
    { deed: '{*} gets {x|y} from {alice|bob}', means: 'a client writes', own: ['takes it', 'not leader'],
      rule: "A server takes a write if it has won an election, and hasn't restarted or heard of a later term since." },
    { deed: '{*} sends', means: 'replicate',
      answers: ['·', APPLIED, 'refuses'], own: [APPLIED],
      rule: `${FOLLOWER_RULE} The leader applies up to the last entry of its own term that a majority has confirmed.` },
    { deed: '{*} tells', means: 'replicate, lose the acks', answers: ['·', APPLIED, 'refuses'], rule: FOLLOWER_RULE },
    { deed: '{*} offers entry {1|2|3|4}', means: 'send one entry', answers: ['·', 'yes', 'no'],
      rule: "A server says yes if it isn't in a later term, and has the same entry as the leader right before this one. Entry 1 always fits." },
    { deed: '{*} repeats its {last|first} message', means: 'repeat a message', answers: ['·', 'gets it'] },
    { deed: '{*} restarts', means: 'restart a server' },
    { deed: 'logs', isFirst: true, means: 'set the logs', answers: ['1a', '1a 2b', '1a 2b 2c', '1a 3d', "1a 3d 3''"] },
  ],
} satisfies Game;
