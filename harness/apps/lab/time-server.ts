// Measures how uncertain this machine's clock is, for `npm run lab` with `--time-server`. It's a small SNTP client. The
// uncertainty is half the round trip to the time server, plus the server's own distance from its reference clock.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';

/** How exactly this machine knows the time, in ms either way. */
export interface Uncertainty {
  readonly ms: number;
  /** Where the number comes from, in a sentence. */
  readonly says: string;
}

export interface Asking {
  /** This machine's clock, in ms since 1970. */
  readonly now?: () => number;
  /** Gives up when it's aborted. Default: after two seconds. */
  readonly timeout?: AbortSignal;
}

/**
 * Asks a time server with one SNTP datagram (RFC 4330). If the answer is no use, the result says why, and falls back on
 * the uncertainty of 7 ms that Google's Spanner reports.
 *
 * @param server The server's name, with a port if that's not 123
 */
export async function uncertaintyBy(
  server: string,
  { now = preciseNow, timeout = AbortSignal.timeout(TIMEOUT_MS) }: Asking = {},
): Promise<Uncertainty> {
  const answer = await ask(server, now, timeout);
  if (typeof answer === 'string') return { ms: SPANNER_MS, says: `${server} ${answer} ${INSTEAD}` };
  const { ms, behindMs } = answer;
  const wrong =
    Math.abs(behindMs) < 1
      ? 'right'
      : `${rounded(behindMs)} ms ${behindMs > 0 ? 'behind' : 'ahead'}`;
  return {
    ms,
    says: `${server} says that this machine's clock is ${wrong}, give or take ${rounded(ms)} ms.`,
  };
}

/** A usable reply: its uncertainty in `ms`, and how far this machine's clock is behind the server's. */
interface Answer {
  readonly ms: number;
  readonly behindMs: number;
}

/** Sends the request. Returns the server's answer, or what's wrong with it. */
async function ask(
  server: string,
  now: () => number,
  timeout: AbortSignal,
): Promise<Answer | string> {
  const [, host = '', port = '123'] = /^(.+?)(?::(\d+))?$/.exec(server) ?? [];
  const socket = createSocket('udp4');
  try {
    socket.connect(Number(port), host);
    await once(socket, 'connect', { signal: timeout });
    const request = Buffer.alloc(PACKET_BYTES);
    request[0] = (4 << 3) | CLIENT;
    // The server sends this number back. It needn't be the time.
    request.writeBigUInt64BE(BigInt(Math.trunc(Math.random() * 2 ** 52)), SENT);
    const sentMs = now();
    socket.send(request);
    const [reply] = (await once(socket, 'message', { signal: timeout })) as [Buffer];
    return read(reply, request, sentMs, now());
  } catch (error) {
    const { code = '' } = error as { readonly code?: string };
    if (code === 'ABORT_ERR') return "didn't answer in time.";
    return `can't be reached (${code}).`;
  } finally {
    socket.close();
  }
}

/** Validates a reply, and computes the clock's offset and uncertainty. A string says what's wrong with the reply. */
function read(reply: Buffer, request: Buffer, sentMs: number, gotMs: number): Answer | string {
  const isReply =
    reply.length >= PACKET_BYTES &&
    ((reply[0] ?? 0) & 7) === SERVER &&
    reply.subarray(ORIGIN, ORIGIN + 8).equals(request.subarray(SENT, SENT + 8));
  if (!isReply) return "doesn't talk like a time server.";
  const stratum = reply[1] ?? 0;
  // A refusal (a kiss-o'-death packet) may have the leap indicator of a clock that isn't set, so it's checked first.
  const kiss = stratum === 0 ? reply.toString('latin1', KISS, KISS + 4) : '';
  if (/^[A-Z]{4}$/.test(kiss)) return KISSES[kiss] ?? `refuses to tell the time (${kiss}).`;
  if ((reply[0] ?? 0) >> 6 === NOT_SET || stratum === 0 || stratum > 15) return UNSET;
  const [arrivedMs, leftMs] = [timeAt(reply, ARRIVED), timeAt(reply, SENT)];
  const roundTripMs = gotMs - sentMs - (leftMs - arrivedMs);
  // Half the server's root delay, plus its root dispersion.
  const fromSourceMs = (secondsAt(reply, 4) / 2 + secondsAt(reply, 8)) * 1000;
  const ms = roundTripMs / 2 + fromSourceMs;
  if (leftMs < arrivedMs || roundTripMs < 0) return "gave times that can't be true.";
  if (ms > FAR_MS)
    return `is too far from the true time: its answer can be off by ${rounded(ms)} ms.`;
  return { ms, behindMs: (arrivedMs - sentMs + (leftMs - gotMs)) / 2 };
}

/** A time in 64 bits: the seconds since 1900, and their fraction. In 2036, the seconds begin again at 0. */
function timeAt(packet: Buffer, offset: number): number {
  const seconds = packet.readUInt32BE(offset);
  const since1900 = seconds < 2 ** 31 ? seconds + 2 ** 32 : seconds;
  return (since1900 - SECONDS_UNTIL_1970 + packet.readUInt32BE(offset + 4) / 2 ** 32) * 1000;
}

/** A duration in 32 bits, half of them for the fraction. */
function secondsAt(packet: Buffer, offset: number): number {
  return packet.readUInt32BE(offset) / 2 ** 16;
}

function rounded(ms: number): number {
  return Math.round(Math.abs(ms) * 10) / 10;
}

function preciseNow(): number {
  return performance.timeOrigin + performance.now();
}

const UNSET = "doesn't know the time itself.";
/** With stratum 0, a server says why it doesn't tell the time: its kiss code (RFC 5905, §7.4). */
const KISSES: Readonly<Record<string, string>> = {
  RATE: 'was asked too often from your address (RATE): wait a few minutes.',
  DENY: 'denies you access (DENY): name another server.',
  RSTR: "has a policy that doesn't let you ask (RSTR): name another server.",
  INIT: UNSET,
  STEP: UNSET,
};
const INSTEAD = 'So this takes the 7 ms of Spanner.';
const SPANNER_MS = 7;
const TIMEOUT_MS = 2_000;
/** The largest uncertainty that's still of use for ordering writes. */
const FAR_MS = 100;
const SECONDS_UNTIL_1970 = 2_208_988_800;
const PACKET_BYTES = 48;
/** Modes of a packet. */
const [CLIENT, SERVER] = [3, 4];
/** The leap indicator of a server that isn't synchronised. */
const NOT_SET = 3;
/** The place of the kiss code. With another stratum, the source of the time is named there. */
const KISS = 12;
/** Places of times in a packet: the number that the client sent, the arrival of its request, and the departure. */
const [ORIGIN, ARRIVED, SENT] = [24, 32, 40];
