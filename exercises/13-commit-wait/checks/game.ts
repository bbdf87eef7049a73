// The menus of the game, in which players draw runs that catch known mistakes. game-verbs.ts plays the rows.
import type { Game } from '#harness';

const VALUES = '{x|y|z|0|null|a list|object a|object b}';
/** The times that a read can ask about. Most are near 104, the time at which a game starts. */
const TIMES = '{-1|0|99|100|103|104|107|108|109|110|111|112|113|116|117|121|164|200|tomorrow}';
/** The timestamps that a player can predict for a write. */
const TIMESTAMPS =
  '{100|104|105|106|107|108|109|110|111|112|113|114|115|116|117|118|119|120|121|higher}';

/** What attendees can draw: `npm run catch 13`. */
export default {
  legend:
    "none leaves a store out. At first it's 104, and TrueTime says 100 to 108 in paris, and 99 to 109 in tokyo. A clock that's ahead or behind is 4 ms off in paris, and 5 in tokyo. Only “gets” and “pass” take time. “gets” waits for replies, so early or wrong ones show. A bug must break a guarantee, and is reported with its own timestamps.",
  begin: `
                      paris    tokyo
    alice writes      x        ·
    alice gets        108      ·`,
  // `{a|b}` is the player's choice.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // prettier-ignore
  moves: [
    { deed: '{alice|carol} writes', means: 'write', answers: ['·', VALUES] },
    { deed: '{alice|carol} gets', means: 'wait for the write',
      answers: ['·', TIMESTAMPS],
      rule: "A write gets `latest` when it arrives, but at least 1 more than the store's last timestamp. The reply comes as soon as `earliest` is above that." },
    { deed: 'bob reads', means: 'read at a time', answers: ['·', TIMES] },
    { deed: 'bob gets', means: 'wait for the read',
      answers: ['·', VALUES],
      rule: 'A read waits until `earliest` is above its time. It sees the write with the highest timestamp up to that time, or null.' },
    { deed: 'clocks are set', means: 'set the clocks',
      answers: ['·', 'ahead', 'right', 'behind'] },
    { deed: '{2 ms|3 ms|4 ms|5 ms|6 ms|7 ms|8 ms|9 ms|25 days} pass', means: 'time passes' },
  ],
} satisfies Game;
