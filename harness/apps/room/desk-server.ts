// The routes of the instructor's page, the "desk". Only this machine can reach their server, and they're all below a
// secret path. They alone have the notes, people's names and code, and a way to steer the day.
import * as v from 'valibot';
import { HERE } from '../../workspace/system/localhost.ts';
import { asRouted } from './address.ts';
import { reviewShownCode } from './code/review-shown-code.ts';
import type { Collector } from './collector.ts';
import type { Day } from './day/day.ts';
import { isDayPosition } from './day/read-position.ts';
import {
  eventStream,
  type HttpReply,
  json,
  type Listening,
  replyOrRedirect,
  serveHttp,
  text,
} from './http.ts';
import type { Desk } from './overview.ts';
import type { RoomPages } from './pages.ts';
import type { Room } from './room.ts';
import type { ScreenRelay } from './screen-relay.ts';

/** What the instructor's server shares with the public one. */
interface DeskServerOptions {
  /** The port to try first. */
  readonly port: number;
  readonly day: Day;
  readonly pages: RoomPages;
  /** The secret path, the people and the other screens of the current class. */
  readonly current: () => {
    readonly secret: string;
    readonly room: Room;
    readonly collector: Collector;
    readonly relay: ScreenRelay;
  };
  readonly beginAgain: () => void;
  readonly overview: () => Promise<Desk>;
  readonly asset: (asked: string) => Promise<HttpReply> | undefined;
}

export function serveDesk({
  port,
  day,
  pages,
  current,
  beginAgain,
  overview,
  asset,
}: DeskServerOptions): Promise<Listening> {
  return serveHttp(HERE, [port, 0], async (typed, body, isCrossOrigin) => {
    if (isCrossOrigin && !typed.startsWith('GET ')) return text(403, OTHER_ORIGIN);
    const { secret, room, collector, relay } = current();
    const asked = asRouted(typed, secret);
    const readJson = async (): Promise<unknown> => JSON.parse(await body(MAX_BODY));
    const readId = async () => v.parse(v.object({ who: v.string() }), await readJson()).who;
    switch (asked) {
      case `GET /${secret}`:
        return replyOrRedirect(pages.instructor, typed, asked);
      case `GET /${secret}/screen`:
        return replyOrRedirect(pages.projector, typed, asked);
      case `GET /${secret}/overview`:
        return json(await overview());
      case `GET /${secret}/plan`:
        return json(day.plan);
      case `GET /${secret}/events`:
        return eventStream((send) =>
          day.watch(() => secret === current().secret && send(day.position)),
        );
      case `POST /${secret}/position`: {
        const position = await readJson();
        if (secret !== current().secret || !isDayPosition(day.plan, position))
          return text(400, NO_POSITION);
        day.take(position);
        collector.attempts?.saveLists();
        return json({});
      }
      case `POST /${secret}/games`:
        return relay.pass(await readJson()) ? json({}) : text(400, NO_POSITION);
      case `POST /${secret}/code`:
        return json(await reviewShownCode(room, await readId()));
      case `POST /${secret}/helped`:
        room.helped(await readId());
        return json({});
      case `GET /${secret}/entries`:
        return json(collector.listEntries());
      case `POST /${secret}/merge`: {
        const { who, other } = v.parse(TwoPeople, await readJson());
        return collector.merge(who, other) ? json({}) : text(400, NOT_TWO);
      }
      case `POST /${secret}/collect`:
        collector.ask();
        return json({});
      case `POST /${secret}/begin-again`:
        beginAgain();
        return json({ desk: `/${current().secret}` });
      default:
        return asset(asked);
    }
  });
}

const TwoPeople = v.object({ who: v.string(), other: v.string() });

/** In bytes. A position with all that Back can undo takes a fraction of it. */
const MAX_BODY = 256_000;
const NO_POSITION = "That isn't a place in this room's agenda. Reload the page.";
const NOT_TWO = "These aren't two entries of this room. Close this, and choose again.";
const OTHER_ORIGIN = "Only the instructor's own page can steer the room.";
