import type { Socket } from 'node:net';
import { privateField } from './private-field.ts';

/**
 * Serves a socket's option `onread`, with which it gets its bytes in a buffer of its own, and not through its stream.
 * postgres.js reads like that. There's no stream to hold bytes back while the socket is paused, so this class does.
 */
export class OwnBuffer {
  readonly #socket: Socket;
  readonly #unread: (Buffer | (() => void))[] = [];
  isPaused = false;

  private constructor(socket: Socket) {
    this.#socket = socket;
  }

  /** Undefined for a socket without that option. */
  static of(socket: Socket): OwnBuffer | undefined {
    return privateField(socket, 'kBufferCb') ? new OwnBuffer(socket) : undefined;
  }

  /** Hands over what has waited, and then these bytes. A function stands for the end of the bytes. */
  deliver(next?: Buffer | (() => void)): void {
    if (next) this.#unread.push(next);
    const socket = this.#socket;
    while (this.#unread.length > 0 && !this.isPaused && !socket.destroyed) {
      const bytes = this.#unread.shift()!;
      if (typeof bytes === 'function') return bytes();
      const buffer: Uint8Array =
        privateField(socket, 'kBufferGen')?.() ?? privateField(socket, 'kBuffer');
      const size = bytes.copy(buffer);
      if (size < bytes.length) this.#unread.unshift(bytes.subarray(size));
      if (privateField(socket, 'kBufferCb').call(socket, size, buffer) === false) socket.pause();
    }
  }
}
