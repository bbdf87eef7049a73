// The moves of the game in which attendees draw runs that catch bugs. game-verbs.ts and verbs.ts play them.
import type { Game } from '#harness';

/**
 * The choices can expose bugs: 'kiosk' + 11 and 'kiosk1' + 1 make the same key, 77 and -77 a reply of 0, and the request
 * number 4294967297 below is 1 in 32 bits.
 */
const ADDS = '{alice|bob|kiosk|kiosk1|1kiosk} adds {77|88|0|-77|-1|1/3}';
const WHEN = '{50 ms later|at once|400 ms later|500 ms later|950 ms later|1 s later|9 s later}';
const PREDICTIONS = ['adds it', 'old reply', 'either'];
const ONCE_RULE =
  "A client and a number name a request. A new one is added. A copy gets the old reply for 500 ms after the first one. For a later copy, choose 'either'.";

/** What attendees can draw: `npm run catch 12`. */
export default {
  legend:
    "“alice adds 77 as 1” is her request 1, and a second such row is a copy. Time begins at 0 ms. A server adds the amount, sends the old reply, or may do either. Remembering too long only shows on disk: once four seconds in a row have had a request, all that's over 3 s old must be gone. So let another client send four requests, each 1 s later.",
  begin: `
                                       s1           s2
    alice adds 77 as 1, 50 ms later    adds it      adds it
    alice adds 77 as 1, 50 ms later    old reply    old reply`,
  sizes: [1, 3],
  // `{a|b}` is the player's choice, and `{*}` any numbered column.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // With `isUnanimous`, choosing one cell of a row chooses all.
  // prettier-ignore
  moves: [
    { deed: `${ADDS} as {1|2|3|10|11|4294967297}, ${WHEN}`, isUnanimous: true, means: 'send a request',
      answers: PREDICTIONS, rule: ONCE_RULE },
    { deed: `${ADDS} as 2 to 11, ${WHEN}`, isUnanimous: true, means: 'send ten requests',
      answers: PREDICTIONS, rule: ONCE_RULE },
    { deed: '{*} restarts', means: 'restart a server' },
    { deed: '{*} will crash', means: 'crash in the next request' },
    { deed: '{*} jumps 2 s {ahead|back}', means: 'a clock jumps' },
  ],
} satisfies Game;
