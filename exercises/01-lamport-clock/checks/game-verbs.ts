// The rows that only the game has: letters that are read later or come from far away, and predictions about order.
import { impossible, type PlayedRow, type ProcessId, violated } from '#harness';
import { type City, type Letter, stampIn } from './cluster.ts';
import { TIMES } from './game.ts';
import { wrongOrder } from './order.ts';
import { type ClockRun, expectTime, verb } from './verbs.ts';

export const gameVerbs = [
  verb('{who} reads from {writer:process}', { own: TIMES }, (run, row) =>
    readLatestLetter(run, row, row.writer),
  ),

  // `athens gets 254.argos`: argos writes a letter with a clock that stands at 254, and athens reads it.
  verb('{who} gets {stamp}', { own: TIMES }, (run, row) => {
    const stamp = stampIn(row.stamp);
    if (!run.context.letters.has(stamp.process)) {
      run.call(stamp.process, 'writes', (city: City) => {
        city.clock = { tick: () => stamp, send: () => stamp, receive: () => stamp };
        city.write('athens', 'byzantium');
      });
      run.context.letters.set(stamp.process, stamp.time);
    }
    readLatestLetter(run, row, stamp.process);
  }),

  // Checks the prediction first, and then the attempt's `compare`.
  verb(
    '{one:stamp} is {drawn:before|after|tied with|the same as} {other:stamp}',
    (_run, { one, drawn, other }) => {
      const [a, b] = [stampIn(one), stampIn(other)];
      const tie = a.process === b.process ? 'the same as' : 'tied with';
      const right = a.time < b.time ? 'before' : a.time > b.time ? 'after' : tie;
      if (drawn !== right) violated(`In fact, ${one} is ${right} ${other}.`);
      const wrong =
        right === 'after'
          ? wrongOrder(b, a, 'below 0')
          : wrongOrder(
              a,
              b,
              { before: 'below 0', 'tied with': 'not 0', 'the same as': '0' }[right],
            );
      if (wrong !== undefined) violated(wrong);
    },
  ),
];

/** The row's city reads the writer's latest letter, for the first time or again. */
function readLatestLetter(run: ClockRun, { who, answers }: PlayedRow, writer: ProcessId): void {
  const letterTime =
    run.context.letters.get(writer) ?? impossible(`${writer} hasn't written a letter yet`);
  const sent = run.trace.all('send').filter(({ from }) => from === writer);
  // The network can't hold back a letter to oneself. So a city reads its own letter without the network.
  if (writer === who)
    run.call(who, 'reads', (city: City) => city.receive(sent.at(-1)!.message as Letter));
  else run.deliverAgain(sent.findLast(({ to }) => to === who)!.index);
  expectTime(run, who, answers, letterTime);
}
