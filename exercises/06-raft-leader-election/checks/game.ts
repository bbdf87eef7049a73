// The menus of the game, in which players draw runs that catch known mistakes. game-verbs.ts plays the rows.
import type { Game } from '#harness';

/** What attendees can draw: `npm run catch 06`. */
export default {
  legend:
    "All servers begin in term 3, and none means that the message doesn't arrive. A server only times out when you let it ask for votes. Their answers arrive when it counts them, and a winner sends heartbeats. An election timer is new if the row above drew a new wait. A log lists the terms of its entries: usually 1 1 2, and 10 × 2 is ten entries of term 2.",
  begin: `
                              s1       s2       s3
    s2 asks for votes in 4    yes               ·
    s3 asks for votes in 4    no       ·`,
  sizes: [2, 5],
  // `{a|b}` is the player's choice, `{*}` any numbered column, and `[a|b]` a prediction of what the code does.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // prettier-ignore
  moves: [
    { deed: '{*} asks for votes in {4|5|6|7|8|9}', answers: ['·', 'yes', 'no'], means: 'ask for votes',
      rule: "A server joins a higher term, and refuses a lower one. In each term, it votes for the first candidate whose log is up to date. A candidate has voted for itself." },
    { deed: "{*} [leads 4|leads 5|leads 6|leads 7|leads 8|leads 9|doesn't lead]", answers: ['·', 'follows', 'ignores'], means: 'count the votes',
      rule: 'A candidate wins with votes of its term from more than half of all servers. A restart or a higher term ends its campaign or its lead. A server follows a heartbeat unless it knows a higher term.' },
    { deed: '{*} restarts', means: 'restart a server' },
    { deed: 'timers', answers: ['·', 'new', 'old', 'off'], means: 'check the timers',
      rule: "A server draws a new wait when it starts, campaigns, votes, hears the leader of its term or steps down. A leader's timer is off." },
    { deed: 'logs', isFirst: true, answers: ['·', '1 1 2', '1 3', '1', '2', '10 × 2', 'empty'], means: 'set the logs' },
  ],
} satisfies Game;
