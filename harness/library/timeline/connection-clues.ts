// Points out an exhausted pool, a transaction that's left open and a reconnect, whose rows would look like routine otherwise.
import type { Trace, TraceEvent } from '../../engine/simulator/trace.ts';
import { envelopeOf, requestOf } from './exchanges.ts';
import type { TimelineRow } from './rows.ts';

/** A database connection. Requests are named as by `requestOf`. */
interface Connection {
  readonly server: string;
  /** The request that began its open transaction. */
  begin?: string | undefined;
}

/**
 * Adds remarks on open transactions to a timeline's rows. A row of the kind 'clue' is among the last to be dropped, and
 * only one of each sort becomes a clue, since a pool may have many connections.
 */
export function withConnectionClues(
  rows: readonly TimelineRow[],
  trace: Trace,
): readonly TimelineRow[] {
  const { connections, leftOpen, nested } = followTransactions(trace);
  const lastNested = [...nested].at(-1);
  const clues: readonly string[] = lastNested ?? leftOpen.slice(0, 1);
  const suspect = lastNested && connections.get(lastNested[0]);
  const poolWait = rows.findLast(({ text }) => text.includes('waits for its pool:'));
  const reconnects = findReconnects(rows);
  return rows.map((row) => {
    if (row === poolWait) return { ...row, kind: 'clue' };
    if (reconnects.has(row) && row.kind === 'detail') return { ...row, kind: 'message' };
    const request = requestOf(row.event) ?? '';
    const isStatement = envelopeOf(row.event).$request && row.who !== row.event.process;
    if (!isStatement || !connections.has(request)) return row;
    const outerId = nested.get(request)?.split(' ').at(-1);
    let { text, kind } = row;
    if (outerId) text += ` (the transaction of ${outerId} is still open)`;
    if (leftOpen.includes(request)) text += ' (left open)';
    if (clues.includes(request)) kind = 'clue';
    else if (suspect && kind === 'message' && connections.get(request) !== suspect) kind = 'detail';
    return { ...row, text, kind };
  });
}

/** For each client and server, the last handshake that replaces a connection after something has gone wrong. */
function findReconnects(rows: readonly TimelineRow[]): ReadonlySet<TimelineRow> {
  const opened = new Set<string>();
  const latest = new Map<string, TimelineRow>();
  let hasGoneWrong = false;
  for (const row of rows) {
    const { kind, who, event, answer } = row;
    hasGoneWrong ||= kind === 'fault' || kind === 'mishap';
    if (answer !== 'connected') continue;
    const connection = `${who} ${envelopeOf(event).type}`;
    if (hasGoneWrong && opened.has(connection)) latest.set(who, row);
    opened.add(connection);
  }
  return new Set(latest.values());
}

/**
 * Follows BEGIN, COMMIT and ROLLBACK on each connection. Finds the transactions that were never ended (`leftOpen`), and
 * those begun within another (`nested`), as when a connection returns to its pool in mid-transaction.
 */
function followTransactions(trace: Trace) {
  /** The connection of each request. */
  const connections = new Map<string, Connection>();
  /** A client gives the number of a closed connection to its next one. */
  const byNumber = new Map<string, Connection>();
  const statements = new Map<string, string>();
  const begins: string[] = [];
  /** Each BEGIN within a transaction, with the BEGIN of that transaction. */
  const nested = new Map<string, string>();

  function followMessage(event: Extract<TraceEvent, { kind: 'send' }>): void {
    const { type = '', $request } = envelopeOf(event);
    const request = requestOf(event);
    if (request === undefined) return;
    if ($request) {
      const [, number = '', sql = ''] = /^(\[\d+\] )?(.*)/.exec(type) ?? [];
      const key = `${event.from} ${event.to} ${number}`;
      if (sql === 'connect') byNumber.set(key, { server: event.to });
      const connection = byNumber.get(key);
      if (connection) connections.set(request, connection);
      statements.set(request, sql);
      return;
    }
    const connection = connections.get(request);
    if (connection === undefined) return;
    const sql = statements.get(request) ?? '';
    if (ENDS.test(sql)) connection.begin = undefined;
    else if (!BEGINS.test(sql)) return;
    else if (connection.begin) nested.set(request, connection.begin);
    else {
      connection.begin = request;
      begins.push(request);
    }
  }

  for (const event of trace.events) {
    if (event.kind === 'send') followMessage(event);
    if (event.kind === 'crash')
      for (const each of connections.values())
        if (each.server === event.process) each.begin = undefined;
    const rollback = event.kind === 'note' && SERVER_ROLLS_BACK.exec(event.text);
    const closed = rollback && connections.get(`${rollback[1]} ${rollback[2]}`);
    if (closed) closed.begin = undefined;
  }
  const outer = new Set(nested.values());
  const leftOpen = begins.filter((it) => outer.has(it) || connections.get(it)?.begin === it);
  return { connections, leftOpen, nested };
}

const BEGINS = /^(begin|start transaction)\b/i;
/** A COMMIT that fails ends its transaction, too. A rollback to a savepoint doesn't. */
const ENDS = /(^|; ?)(commit|end|rollback|abort)( work| transaction)?( and no chain)? ?(;|$)/i;
const SERVER_ROLLS_BACK = /^rolls back (.+)'s transaction of (#\d+)/;
