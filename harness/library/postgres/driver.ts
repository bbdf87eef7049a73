import type { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import type { Duplex } from 'node:stream';
import { fileURLToPath } from 'node:url';

/** What we use of the package `pg`. It's the project's own copy, so that the kata needn't install one. */
export interface Driver {
  readonly Client: { new (url: string): Client; readonly prototype: Client };
  readonly Pool: { readonly prototype: Pool };
}

interface Pool extends EventEmitter {
  readonly totalCount: number;
  readonly idleCount: number;
  readonly options: { readonly max: number };
}

export interface Client extends EventEmitter {
  readonly host: string;
  readonly database: string;
  readonly processID: number;
  ssl: unknown;
  readonly connection: { stream: Duplex; ssl: unknown };
  connect(): Promise<unknown>;
  query<Row>(sql: string, parameters?: readonly unknown[]): Promise<{ rows: Row[] }>;
  end(): Promise<void>;
}

const load = createRequire(import.meta.url);

/** The path of `pg`. @throws Error if the project doesn't have it */
export function findDriver(): string {
  try {
    return load.resolve('pg', { paths: [process.cwd(), fileURLToPath(import.meta.url)] });
  } catch {
    throw new Error('postgres() needs the package pg in your project: npm install pg');
  }
}

export function loadDriver(path: string): Driver {
  return load(path) as Driver;
}

/** Opens a real connection. If that breaks later, its next query fails. */
export async function connect(driver: string, url: string): Promise<Client> {
  const client = new (loadDriver(driver).Client)(url).on('error', () => {});
  await client.connect();
  return client;
}
