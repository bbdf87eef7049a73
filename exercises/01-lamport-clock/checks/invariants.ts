// The invariant about the attempt's `compare`, which orders timestamps. The test file has the Clock Condition: an event
// has a later time than its causes.
import { wrongOrder } from './order.ts';
import { causesOf, type ClockRule, eventIn } from './state.ts';

/** Total order: `compare` orders each event against all earlier ones. A cause comes first, and so does a lower time. */
export const totalOrder: ClockRule = (fact, { state: past }) => {
  const event = eventIn(fact);
  if (event === undefined) return undefined;
  // The previous event of the same process, and the sending of the message that this event receives.
  const causes = causesOf(event, past);
  for (const other of past) {
    const [oldStamp, newStamp] = [other.stamp, event.stamp];
    const mustComeFirst = causes.includes(other) || oldStamp.time < newStamp.time;
    // `wrongOrder(x, y, expected)` returns a sentence unless compare(x, y) is as expected. 'below 0' puts x first. 'not
    // 0' is for equal times, where either may come first.
    const wrong =
      oldStamp.time > newStamp.time && !mustComeFirst
        ? wrongOrder(newStamp, oldStamp, 'below 0')
        : wrongOrder(oldStamp, newStamp, mustComeFirst ? 'below 0' : 'not 0');
    if (wrong !== undefined) return [wrong, other];
  }
  return undefined;
};
