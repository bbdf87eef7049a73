// The moves of the game in which attendees draw runs that catch bugs. verbs.ts and ledger-verbs.ts play them.
import type { Game } from '#harness';

const LEASE_COLUMN = { lease: ['anna', 'ben', 'nobody'] };
const WHO_HOLDS_RULE =
  'A worker keeps the lease until it finishes or restarts. It also loses it if its renewals stop arriving while the other one waits. A worker can only take it while it runs and its PUTs arrive.';

/** What attendees can draw: `npm run catch 09`. */
export default {
  legend:
    'A lease lasts 1,000 ms, and is renewed every 300. If a waiting worker can take it, the row lasts until it has it. To finish, a worker writes to the ledger at once, even after a pause. A used lock was given up with token 8. Rows that show a token or crash the ledger try a spare ledger. While it saves the next new token, a crash keeps the first write, and a power cut tears it.',
  begin: `
                      lease     ledger
    anna works        anna      ·
    ben works         anna      ·
    3 leases later    anna      ·`,
  // `{a|b}` is the player's choice.
  // `in` has the cells that a player can predict, by column. The page shows `·` as none.
  // prettier-ignore
  moves: [
    { deed: '{anna|ben} works', means: 'ask for the lease', in: LEASE_COLUMN, rule: WHO_HOLDS_RULE },
    { deed: '{anna|ben} finishes', means: 'finish the work',
      in: { ...LEASE_COLUMN, ledger: ['agrees', 'refuses'] },
      rule: `The ledger refuses a worker if the other one has taken over. Then its work isn't done. ${WHO_HOLDS_RULE}` },
    { deed: '{3|0.5} leases later', means: 'time passes', in: LEASE_COLUMN, rule: WHO_HOLDS_RULE },
    { deed: '{anna|ben} {pauses|wakes up|restarts}', means: 'pause, wake or restart', in: LEASE_COLUMN, rule: WHO_HOLDS_RULE },
    { deed: "{anna|ben}'s PUTs {get stuck|arrive}", means: 'hold up PUTs', in: LEASE_COLUMN, rule: WHO_HOLDS_RULE },
    { deed: 'next PUT {gets a 409|gets lost|loses its answer}', means: 'fail the next PUT' },
    { deed: 'at first {ben is an hour ahead|anna is an hour ahead|the lock is used}', isFirst: true, means: 'set the start' },
    { deed: '{anna|ben} shows token {1|2|9|10}', means: 'show a token', in: { ledger: ['agrees', 'refuses', 'crashes'] },
      rule: 'The ledger serves the highest token that it has seen, and only the first worker that showed it. It only saves a token that is higher than all before. A torn write is lost.' },
    { deed: 'ledger {restarts|will crash|will lose power}', means: 'crash the ledger' },
  ],
} satisfies Game;
