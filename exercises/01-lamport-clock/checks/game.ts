// The moves of the game, in which attendees draw runs that catch mutants: programs with one bug each. The processes are
// cities, and their messages are letters. verbs.ts and game-verbs.ts play the rows. A move's `deed` is the text of its
// row, `means` labels its button, and `rule` explains a wrong prediction.
import type { Game } from '#harness';

const CITY = '{athens|byzantium}';
/**
 * A timestamp to compare: a time, a dot and a city. The choices catch wrong comparisons. As text, 10 comes before 2.
 * Athens and athos look like athens, and the city n1 like the city n11.
 */
const STAMP = '{1|2|10|11}.{athens|byzantium|Athens|athos|n1|n11}';
/** The times that a cell can say. 255 to 258 follow the letter with time 254. `other` stands for any other time. */
export const TIMES = '1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 255 256 257 258 other'.split(' ');
const TICK_RULE = "Each event adds one to the city's clock, which begins at 0.";
const RECEIVE_RULE = "Take the later of the city's last time and the letter's time, and add one.";

/** What attendees can draw: `npm run catch 01`. */
export default {
  legend:
    "Each event gets a time from its city's clock, which begins at 0 and counts by one. A letter goes to both cities, and can be read again. 2.athens is a timestamp: time 2, in athens.",
  begin: `
                                     athens      byzantium
    athens writes                    1           ·
    byzantium reads from athens      ·           2`,
  // `{a|b}` is the player's choice, and `[a|b]` a prediction of what the code does.
  // `answers` are the cells of the other columns, and `own` is that of the process that acts. The page shows `·` as none.
  // prettier-ignore
  moves: [
    { deed: `${CITY} works`, means: 'local event', own: TIMES, rule: TICK_RULE },
    { deed: `${CITY} writes`, means: 'send a letter', own: TIMES, rule: TICK_RULE },
    { deed: `${CITY} reads from {byzantium|athens}`, means: 'read a letter', own: TIMES, rule: RECEIVE_RULE },
    // A letter with this timestamp, from a city without a column. 1.n11 and 11.n1 both become n111 if name and time are
    // joined. 254 takes a clock to where 8 bits overflow.
    { deed: `${CITY} gets {1.n11|11.n1|254.argos}`, means: 'letter from far away', own: TIMES, rule: RECEIVE_RULE },
    { deed: `${STAMP} is [before|after|tied with|the same as] ${STAMP}`, means: 'compare timestamps',
      rule: 'The lower time comes first. Equal times in two cities are a tie, and either may come first. The same time in the same city is the same event.' },
  ],
} satisfies Game;
