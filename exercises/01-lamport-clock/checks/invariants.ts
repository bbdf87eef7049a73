// The invariant about `compare`. The test file has the Clock Condition.
import { wrongOrder } from './order.ts';
import { causesOf, type ClockRule, eventIn } from './state.ts';

/** Total order: `compare` orders each event against all earlier ones. A cause comes first, and so does a lower time. */
export const totalOrder: ClockRule = (fact, { state: past }) => {
  const event = eventIn(fact);
  if (event === undefined) return undefined;
  const causes = causesOf(event, past);
  for (const other of past) {
    const [a, b] = [other.stamp, event.stamp];
    const isFirst = causes.includes(other) || a.time < b.time;
    const wrong =
      a.time > b.time && !isFirst
        ? wrongOrder(b, a, 'below 0')
        : wrongOrder(a, b, isFirst ? 'below 0' : 'not 0');
    if (wrong !== undefined) return [wrong, other];
  }
  return undefined;
};
