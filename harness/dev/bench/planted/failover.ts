// A system for `npm run bench bugs`, which counts the planted bugs that `fuzz` finds. The standby echoes the time of
// each heartbeat, which proves to the primary that it's being heard. The buggy primary ignores that time, so both
// become active if a partition only cuts the link from the primary to the standby.
import { Process } from '../../../library/index.ts';
import { anySystem, type PlantedProtocol } from './protocol.ts';

/** A primary and a standby. The primary steps down before the standby takes over. */
export const failover: PlantedProtocol<'one-way-partition'> = {
  name: 'failover',
  bugs: ['one-way-partition'],
  system: (bug) =>
    anySystem({
      processes: { primary: bug === undefined ? Primary : PrimaryIgnoringEcho, standby: Standby },
      faults: ['lose', 'partition'],
      invariant: ({ primary, standby }) => !(primary.active && standby.active) || 'both are active',
    }),
};

type Heartbeat = { readonly sentAt: number };
type Echo = { readonly echo: number };

class Primary extends Process<Heartbeat | Echo> {
  provenAt = Date.now();
  active = true;

  override start(): void {
    setInterval(() => {
      if (Date.now() - this.provenAt > STEP_DOWN_MS) this.active = false;
      if (this.active) this.send('standby', { sentAt: Date.now() });
    }, HEARTBEAT_MS);
  }

  receive({ echo }: Echo): void {
    this.provenAt = Math.max(this.provenAt, echo);
  }
}

/** Takes "I hear the standby" for "the standby hears me". */
class PrimaryIgnoringEcho extends Primary {
  override receive(): void {
    this.provenAt = Date.now();
  }
}

class Standby extends Process<Heartbeat | Echo> {
  heardAt = Date.now();
  echo = 0;
  active = false;

  override start(): void {
    setInterval(() => {
      if (Date.now() - this.heardAt > TAKE_OVER_MS) this.active = true;
      else this.send('primary', { echo: this.echo });
    }, HEARTBEAT_MS);
  }

  receive({ sentAt }: Heartbeat): void {
    this.heardAt = Date.now();
    this.echo = sentAt;
  }
}

const HEARTBEAT_MS = 1_000;
const STEP_DOWN_MS = 3_000;
const TAKE_OVER_MS = 5_000;
