// `npm run room -- --address` as a class meets it: from another machine, to which the laptop's 127.0.0.1 is closed.
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Desk } from '../../../apps/room/overview.ts';
import { newKey } from '../../../apps/room/report.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { hasIproute, mayMakeNetworks } from '../../verify/installed.ts';
import { outsideOfVitest, temporaryIn } from '../command.ts';
import type { CopiedCheckout } from '../copied-checkout.ts';
import { copySmallCheckout } from './small-checkout.ts';
import { connectTwoMachines, type TestMachine } from './two-machines.ts';

const canRun = mayMakeNetworks();
const lack = hasIproute()
  ? "this machine doesn't allow network namespaces"
  : 'it needs Linux with iproute2';

describe.runIf(canRun)(`a room on a network${canRun ? '' : ` (not run, because ${lack})`}`, () => {
  let checkout: CopiedCheckout;
  beforeAll(() => void (checkout = copySmallCheckout(['00'])));
  afterAll(() => checkout.remove());

  /** Runs `npm run room` until it has said who gets in. */
  async function openRoom(laptop: TestMachine, ...options: readonly string[]) {
    const child = laptop.start([process.execPath, 'harness/cli/launch.js', 'room', ...options], {
      cwd: checkout.root,
      env: {
        ...outsideOfVitest(),
        ...temporaryIn(makeTemporaryFolder()),
        INIT_CWD: checkout.root,
        NO_COLOR: '1',
      },
    });
    const exited = once(child, 'exit');
    let said = '';
    for await (const line of createInterface(child.stdout)) {
      said += `${line}\n`;
      if (line.includes('Open projector')) break;
    }
    const addressOf = (label: string) =>
      new URL(new RegExp(`${label} +(\\S+)`).exec(said)?.[1] ?? said);
    const [entrance, desk] = [addressOf('For attendees'), addressOf('For you alone')];
    return {
      said,
      entrance,
      desk,
      async listPeople() {
        const { people }: Desk = JSON.parse((await laptop.fetch(`${desk}/overview`)).body);
        return people.map(({ name }) => name);
      },
      async close() {
        child.kill('SIGINT');
        await exited;
      },
    };
  }

  test("forgets a rehearsal, lets another machine join, and keeps it from the trainer's page", async () => {
    const [laptop, other] = await connectTwoMachines();
    const join = (machine: TestMachine, url: URL | string, name: string) =>
      machine.fetch(`${url}`, { name, key: newKey(), verdicts: {} });
    /** An address of the trainer's laptop, as somebody would try it from elsewhere. */
    const fromOutside = ({ port, pathname }: URL) => `http://${laptop.address}:${port}${pathname}`;

    const rehearsal = await openRoom(laptop);
    await join(laptop, rehearsal.entrance, 'Trainer');
    expect(await rehearsal.listPeople()).toEqual(['Trainer']);
    expect((await join(other, fromOutside(rehearsal.entrance), 'Early')).status).toBe(
      'ECONNREFUSED',
    );
    await rehearsal.close();

    const room = await openRoom(laptop, '--address', laptop.address);
    expect(room.said).toMatch(/that\swas\sa\srehearsal/);
    expect(await room.listPeople()).toEqual([]);
    expect((await join(other, fromOutside(rehearsal.entrance), 'Early')).status).toBe(404);

    expect(await other.fetch(room.entrance.href)).toEqual({
      status: 200,
      body: expect.stringContaining('<body id="attendee"'),
    });
    expect((await join(other, room.entrance, 'Ada')).status).toBe(200);
    expect(await room.listPeople()).toEqual(['Ada']);

    // Even somebody who has seen the secret path gets neither to the trainer's port, nor to that path at the room's.
    expect((await other.fetch(fromOutside(room.desk))).status).toBe('ECONNREFUSED');
    expect(
      (await other.fetch(`${room.entrance.origin}${room.desk.pathname}/overview`)).status,
    ).toBe(404);
    expect(await other.fetch(`${room.entrance}/overview`)).toEqual({
      status: 200,
      body: expect.not.stringContaining('Ada'),
    });
    await room.close();

    // Now that a class has been in, the day is no rehearsal any more.
    const again = await openRoom(laptop, '--address', laptop.address);
    expect(again.entrance.href).toBe(room.entrance.href);
    expect(await again.listPeople()).toEqual(['Ada']);
  });
});
