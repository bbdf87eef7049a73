import { STATUS_CODES } from 'node:http';
import type { GatewayStatus } from '../../engine/simulator/connection-faults.ts';
import type { Head, ResponsePart } from './wire.ts';

/** A gateway's own error page. It's HTML, whatever the server behind it speaks. */
export function gatewayResponse(
  status: GatewayStatus,
  wasForwarded: boolean,
): ResponsePart & { readonly head: Head } {
  const statusText = STATUS_CODES[status] as string;
  const body = Buffer.from(`<html><body><h1>${status} ${statusText}</h1></body></html>`);
  const headers: Head['headers'] = [
    ['content-type', 'text/html'],
    ['content-length', `${body.length}`],
  ];
  // A gateway that sheds load knows when to come back. One whose connection to the server broke doesn't.
  if (status !== 502 && !wasForwarded) headers.push(['retry-after', `${RETRY_AFTER_S}`]);
  return { head: { status, statusText, headers }, body, end: 'complete' };
}

/** Short, so that a client that obeys it retries within a plain run. */
const RETRY_AFTER_S = 1;
