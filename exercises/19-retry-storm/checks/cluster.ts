// Who runs in the tests and the tour: the processes, built on the file under test.
import { declareRules } from '#harness';
import { Client, Server, workMs } from '../retry-storm.ts';
import { clientsOf, serversOf } from './processes.ts';

export { cluster, type Message, requestAt } from './processes.ts';

declareRules({ rules: ['delay', 'next'], optional: ['delayLimit', 'staysBusy'] });

export const { YourClient, PersistentClient, CarelessClient } = clientsOf({ Client });
export const { YourServer, CarelessServer } = serversOf({ Server, workMs });
export type YourClient = InstanceType<typeof YourClient>;
export type YourServer = InstanceType<typeof YourServer>;
