import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';

/** The loopback address. Servers listen there by default, so that only this machine can reach them. */
export const HERE = '127.0.0.1';

export function urlOf(port = 0): string {
  return `http://${HERE}:${port}`;
}

/** Lets a server listen, and returns its port. 0 is any. @throws what the system says */
export async function listen(server: Server, port = 0, address = HERE): Promise<number> {
  await once(server.listen(port, address), 'listening');
  return (server.address() as AddressInfo).port;
}

/** Ports that are free right now. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer());
  const ports = await Promise.all(servers.map((server) => listen(server)));
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}
