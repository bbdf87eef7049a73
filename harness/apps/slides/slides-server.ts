// The Vite development server behind `npm run slides`. Unlike the built slides, it can run attendees' own files in the
// scenes (mine.ts).
import type { AddressInfo, Server } from 'node:net';
import { join } from 'node:path';
import { createServer } from 'vite';
import { serveAttempts } from './mine.ts';
import { slidesConfig } from './slides-build.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { PRIVATE_FILE } from '../../base/private-data.js';

export interface SlidesServer {
  readonly url: string;
  readonly port: number;
  close(): Promise<void>;
}

/** Serves the decks. If the port is taken, it uses the next free one. 0 means any port. */
export async function serveSlides({
  attempts = join(ROOT, 'exercises'),
  port = 8000,
}: { attempts?: string | undefined; port?: number | undefined } = {}): Promise<SlidesServer> {
  const config = slidesConfig();
  const server = await createServer({
    ...config,
    plugins: [config.plugins, serveAttempts(attempts)],
    // An unknown address is a 404, not the list of decks again.
    appType: 'mpa',
    // reveal.js is a module without imports, so there's nothing to bundle beforehand.
    optimizeDeps: { noDiscovery: true },
    server: {
      port,
      fs: { allow: [...SERVED.map((folder) => join(ROOT, folder)), attempts], deny: DENIED },
      // A scene shows why somebody's code doesn't load. Vite would cover the whole deck.
      hmr: { overlay: false },
    },
    logLevel: 'warn',
  });
  await server.listen();
  const { port: own } = (server.httpServer as Server).address() as AddressInfo;
  return { url: `http://localhost:${own}/`, port: own, close: () => server.close() };
}

/**
 * The only folders that are served, because decks and scenes load from them. Others may have compiled private
 * guarantees, or people's feedback.
 */
const SERVED = ['slides', 'harness', 'exercises', 'solutions', 'node_modules'];
/**
 * The files that are never served. This replaces Vite's default list, and so repeats it. The stars around the private
 * file also cover an editor's backups.
 */
const DENIED = [
  `*${PRIVATE_FILE}*`,
  '.env',
  '.env.*',
  '*.{crt,pem,key,p12,pfx,cer,der}',
  '.npmrc',
  '.yarnrc.yml',
  '**/.git/**',
  // The store of verdicts has the failures of private guarantees.
  '*.verdict*',
];
