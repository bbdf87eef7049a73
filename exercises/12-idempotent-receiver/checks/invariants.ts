// Safety: each request counts exactly once. The state, `past`, lists the log entries that servers have applied so far.
import { isLate, isSame } from './server.ts';
import { type AccountRule, actionIn, balanceBefore } from './state.ts';
import { notOnce } from './wording.ts';

/** Invariant, for each entry of the log: a new request counts, a copy gets the old reply, and all servers agree. */
export const exactlyOnce: AccountRule = (fact, { state: past }, _next, trace) => {
  const entry = actionIn(fact);
  if (entry === undefined) return undefined;
  const { n, request, reply, balance } = entry;
  const before = balanceBefore(past, n);
  const copies = past.filter((each) => each.n < n && isSame(each.request, request));
  const mayCount = copies[0] === undefined || isLate(request, copies[0].request);
  const counts = balance === before + request.command && reply === balance;
  const repeats = balance === before && copies.some((each) => each.reply === reply);
  const other = past.find((each) => each.n === n) ?? entry;
  const agrees = reply === other.reply && balance === other.balance;
  return agrees && (repeats || (mayCount && counts)) ? undefined : notOnce(entry, past, trace);
};
