// Keeps the code under test off the real network during `fuzz`. It patches Node's sockets, servers and HTTP clients, so
// that a simulated process that uses one fails its run with an explanation. Other code is unaffected.
import { Socket as UdpSocket } from 'node:dgram';
import { Agent } from 'node:http';
import { Server, Socket } from 'node:net';
import { refusal, captureCallSite } from '../outside.ts';
import { OUTPUT_FDS } from '../stand-ins/output.ts';
import { Connections } from './connections.ts';

/**
 * Stops a process before it opens a real port or connection, or writes to one that is open. Returns the function that
 * removes these guards.
 */
export function guardRealNetwork(): () => void {
  const dispatchers = new Set<object | undefined>(
    [1, 2].map((version) =>
      Reflect.get(globalThis, Symbol.for(`undici.globalDispatcher.${version}`)),
    ),
  );
  const guards = [
    guard(Socket.prototype, 'connect', 'a real network'),
    guardWrites(),
    guard(Server.prototype, 'listen', 'a real network', 'Call serve(app) instead of listen()'),
    guard(UdpSocket.prototype, 'bind', 'a real network'),
    guard(UdpSocket.prototype, 'send', 'a real network'),
    guard(
      Agent.prototype,
      'addRequest',
      "a real network (use fetch instead of http.request, in axios with adapter: 'fetch')",
    ),
    ...[...dispatchers].map(
      (each) =>
        each &&
        guard(
          each,
          'dispatch',
          'a real network, through the real fetch (import this package before any client)',
        ),
    ),
  ];
  return () => guards.forEach((remove) => remove?.());
}

/**
 * Drops what a process writes to a real socket, and fails its run when the handler ends. If the write threw, a client
 * could keep the bytes, and send them after `fuzz`. The socket is closed in the end, or its client would wait for ever.
 */
function guardWrites(): () => void {
  const refused = new Set<Socket>();
  const guards = ['write', 'end'].map((key) =>
    intercept(Socket.prototype, key, (socket, proceed) => {
      const isUnconnected = socket.pending && !socket.connecting;
      // stdout and stderr are sockets, too, if they lead to a terminal or a pipe.
      if (isUnconnected || OUTPUT_FDS.has(Reflect.get(socket, 'fd'))) return proceed();
      refused.add(socket);
      refusal(captureCallSite(), 'a real network, through a connection that was already open');
      return key === 'end' ? socket : true;
    }),
  );
  return () => {
    for (const remove of guards) remove();
    for (const socket of refused) socket.destroy();
  };
}

/** Makes a method throw when a process calls it. `what` and `remedy` go into the error's message. */
function guard(owner: object, key: string, what: string, remedy?: string): () => void {
  return intercept(owner, key, () => {
    throw refusal(captureCallSite(), what, remedy);
  });
}

/** Replaces a method within processes. Returns the function that puts the method back. */
function intercept<T extends object>(
  owner: T,
  key: string,
  inProcess: (self: T, proceed: () => unknown) => unknown,
): () => void {
  const real = Reflect.get(owner, key) as () => unknown;
  const isOwn = Object.hasOwn(owner, key);
  Reflect.set(owner, key, function (this: T, ...args: unknown[]) {
    const proceed = () => Reflect.apply(real, this, args);
    return Connections.active === undefined ? proceed() : inProcess(this, proceed);
  });
  return () => (isOwn ? Reflect.set(owner, key, real) : Reflect.deleteProperty(owner, key));
}
