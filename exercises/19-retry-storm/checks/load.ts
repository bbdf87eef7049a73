// The load that a run puts on the server, and the counters of what came of it, second by second.

/** What happened in one second of a run. */
export interface Second {
  /** New requests, without their retries. */
  requests: number;
  retries: number;
  successes: number;
  /** The server's replies, and those of them that it sent after their deadline. */
  replies: number;
  late: number;
  /** By how much the late replies missed their deadlines, all together. */
  lateMs: number;
  /** The most requests that waited at once. */
  queue: number;
}

export interface Retry {
  /** 1 for the second try of a request. */
  readonly nth: number;
  readonly waitedMs: number;
}

/** What a row of a scenario can change. */
export interface Conditions {
  /** New requests in each second. */
  readonly rate: number;
  /** The client's requests use these timeouts in turn. */
  readonly timeoutsMs: readonly number[];
  readonly maxTries: number;
  /** The share of all tries that a fault hits before the server's code sees them, and what it does to them. */
  readonly failing: number;
  readonly failsBy: 'timeout' | 'refused';
}

/** No faults, and a load that the server can handle: it has time for 100 requests a second. */
export const CALM: Conditions = {
  rate: 80,
  timeoutsMs: [100],
  maxTries: 3,
  failing: 0,
  failsBy: 'timeout',
};

/** The conditions of a run, and its counters. The attendee's code sees neither. */
export class Load {
  conditions = CALM;
  readonly seconds: Second[] = [];
  readonly retries: Retry[] = [];
  /** The second that's under way. */
  current = emptySecond();
  /** The requests that have neither succeeded nor been given up. */
  open = 0;

  endSecond(): void {
    this.seconds.push(this.current);
    this.current = emptySecond();
  }
}

function emptySecond(): Second {
  return { requests: 0, retries: 0, successes: 0, replies: 0, late: 0, lateMs: 0, queue: 0 };
}

/** In the last two seconds, nearly all requests have succeeded. */
export function hasRecovered(seconds: readonly Second[]): boolean {
  const last = seconds.slice(-2);
  return last.length === 2 && last.every(isHealthy);
}

const MIN_HEALTHY_SHARE = 0.9;

export function isHealthy({ requests, successes }: Second): boolean {
  return successes >= MIN_HEALTHY_SHARE * requests;
}
