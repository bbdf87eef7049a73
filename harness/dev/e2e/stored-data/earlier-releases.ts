// What the releases up to 0.14.0 have printed and stored, by their commits, the oldest first.
import { readFixture } from './fixtures.ts';

interface Stored {
  /** What `npm run replay` printed after `npm test 00 true-outcome`, with `Math.ceil(n / 2)` as the majority. */
  readonly token: string;
  /** The text of `.kata/last-failure.json` at that time, without its spaces. */
  readonly lastFailure: string;
  /** What Share gave after Show me, in chatgpt, flexcoin, quickwit and wolverine, unless an earlier release gave the same. */
  readonly outageLinks?: readonly string[];
  /** What Share gave for a Paxos that adopts the lowest ballot. */
  readonly link?: string;
}

export const EARLIER_RELEASES: Readonly<Record<string, Stored>> = JSON.parse(
  readFixture('up-to-0.14.0/releases.json').toString(),
);

export const PAXOS_LINK = EARLIER_RELEASES['811bf451']!.link!;

export const OUTAGE_LINKS = Object.entries(EARLIER_RELEASES).flatMap(
  ([commit, { outageLinks = [] }]) => outageLinks.map((link) => [commit, link] as const),
);
