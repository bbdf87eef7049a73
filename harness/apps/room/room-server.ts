// The routes of `npm run room`. The public server takes the attendees' reports and files, and serves their page and the
// projector's. A second server, in desk-server.ts, is the instructor's. Both share the place in the agenda in a `Day`,
// and the class: its secret paths, its people in a `Room`, its `Collector`, its `Contests` and its `ScreenRelay`.
import { relative } from 'node:path';
import type { Desk, Overview } from './overview.ts';
import { type RoomAnswer } from './report.ts';
import { exercises, hasSolutions } from '../../workspace/exercises/catalog.ts';
import { course } from '../../workspace/exercises/course.ts';
import { quotePath } from '../../workspace/terminal/quote-path.ts';
import { HERE } from '../../workspace/system/localhost.ts';
import { asRouted } from './address.ts';
import { stampBuild } from './build-stamp.ts';
import { Collector } from './collector.ts';
import { Contests } from './contests.ts';
import type { Day } from './day/day.ts';
import { serveDesk } from './desk-server.ts';
import { eventStream, json, replyOrRedirect, type HttpReply, serveHttp, text } from './http.ts';
import type { KataFiles } from './kata-files.ts';
import { buildAssets, isForDecks, writePages } from './pages.ts';
import { Names } from './names.ts';
import { newSecrets, type RoomAddress, type RoomSecrets } from './place.ts';
import { readHandedIn, readKey, readReport } from './read-report.ts';
import { type Person, Room } from './room.ts';
import { ScreenRelay } from './screen-relay.ts';
import { stuckTogether } from './stuck-together.ts';
import { workingDirectory } from '../../workspace/exercises/typed-path.ts';
import { LIMITS } from '../../teaching/attempt/limits.ts';

/** Its three addresses change when the day begins again. */
export interface RoomServer {
  /** Where attendees come in. */
  readonly room: string;
  /** The page for a projector on another machine, which only follows. It can't show the decks of a hand-out. */
  readonly screen: string;
  /** The instructor's page. Only this machine can reach it. */
  readonly desk: string;
  readonly ports: RoomAddress['ports'];
  /** Builds the pages, unless a request has started that. Browsers wait until their page is built. */
  buildPages(): Promise<unknown>;
  close(): void;
}

export interface RoomOptions extends RoomAddress {
  /** The address of this machine that people can reach. */
  readonly address: string;
  /** A port that the room has to have. */
  readonly port?: number | undefined;
  readonly day: Day;
  /** The folder of the hand-out that people get. Then only this machine gets the decks. */
  readonly handOut?: string | undefined;
  /** What people clone and install. Without it, the room only serves browsers. */
  readonly kata?: KataFiles | undefined;
  /** For tests: the folder that gets a folder for each collection. */
  readonly folder?: string;
  /** For tests: the stamp of the build, in place of `stampBuild`'s. */
  readonly build?: string;
  /** Is told the new secrets when the instructor has begun the day again. */
  readonly onNewSecrets?: (secrets: RoomSecrets) => void;
  /** Is called whenever somebody's report has arrived. */
  readonly onReport?: () => void;
}

/**
 * Starts both servers. The room's listens at `address`, and the instructor's only on this machine, so the public server
 * has no route to private data.
 *
 * @throws UserError if it can't listen there
 */
export async function serveRoom({
  address,
  port,
  ports,
  day,
  handOut,
  kata,
  folder,
  build = stampBuild(handOut),
  onNewSecrets,
  onReport,
  ...secrets
}: RoomOptions): Promise<RoomServer> {
  const { modules } = course(handOut);
  // People may work on an exercise that isn't in the course.
  const others = exercises().filter(({ id }) => !modules.some((each) => each.id === id));
  const pages = writePages(build);
  const hidesSolutions = handOut !== undefined || !hasSolutions();
  const newClass = ({ word, secret }: RoomSecrets) => {
    const names = new Names(day.decided.names, (all) => day.decide({ names: all }));
    const room = new Room([...modules, ...others], day, names, {
      stored: day.decided.progress,
      store: (progress) => day.decide({ progress }),
    });
    const [collector, contests] = [new Collector(day, room, folder), new Contests(day, room)];
    const relay = new ScreenRelay(day.plan, hidesSolutions);
    return { word, secret, room, collector, contests, relay };
  };
  let current = newClass(secrets);

  const server = await serveHttp(
    address,
    port === undefined ? [ports[0], 0] : [port],
    async (typed, body) => {
      const { word, room, contests, relay } = current;
      const asked = asRouted(typed, word);
      if (asked === `GET /${word}`) return replyOrRedirect(pages.attendee, typed, asked);
      if (asked === `GET /${word}/screen`) return replyOrRedirect(pages.projector, typed, asked);
      if (asked === `GET /${word}/overview`) return json(await overview());
      if (asked === `GET /${word}/events`)
        return eventStream((send) => day.watch(() => word === current.word && send(day.projected)));
      if (asked === `GET /${word}/games`) return eventStream((send) => relay.watch(send));
      if (asked === `GET /${word}/now`) return json(describeNow());
      if (asked === `POST /${word}`) return report(current, await body(LIMITS.reportBytes));
      if (asked === `POST /${word}/files`)
        return handIn(current, await body(LIMITS.handInBytes + LIMITS.reportBytes));
      if (asked === `POST /${word}/caught`)
        return json(await contests.enter(await body(LIMITS.reportBytes)));
      if (asked === `POST /${word}/leave`) {
        room.forget(readKey(await body(LIMITS.reportBytes)));
        return json({});
      }
      if (isForDecks(asked) && !hasSolutions()) return text(404, NO_DECKS);
      if (isForDecks(asked) && handOut) return text(403, NOT_HERE);
      const isWord = /^GET \/\w*\/?$/.test(asked);
      return (
        kata?.(asked, host) ?? assets().get(asked) ?? (isWord ? text(404, NO_WORD) : undefined)
      );
    },
  );
  const host = `${address}:${server.port}`;
  const entrance = () => `${host}/${current.word}`;
  const ended = new AbortController();
  let building: ReturnType<typeof buildAssets> | undefined;
  const assets = () => (building ??= buildAssets(ended.signal, handOut));

  async function overview(): Promise<Overview> {
    const { room, contests } = current;
    const contest = await contests.standing();
    return { ...room.tally(), build, hidesSolutions, address: entrance(), contest };
  }

  /** What the class is doing. People may know that before they join. */
  function describeNow(): RoomAnswer {
    const { exercise, timer, restSeconds } = day;
    const isWriting = timer && timer.stop.clock !== 'game';
    const task =
      exercise === undefined
        ? undefined
        : {
            exercise,
            seconds: timer?.seconds,
            isGame: timer && current.contests.isRunning,
            isWriting,
          };
    const [page] = [day.stop, timer?.stop].flatMap((stop) =>
      stop?.shown.kind === 'page' ? stop.shown.path : [],
    );
    return { build, task, page, restSeconds, collects: false };
  }

  function report({ room, collector }: typeof current, sent: string): HttpReply {
    const read = readReport(sent, room.tasks);
    if (read === undefined) return text(400, "That isn't a report of this version of the kata.");
    if (room !== current.room) return text(404, NO_WORD);
    if (!room.take(read)) return text(503, 'The room is full.');
    onReport?.();
    const person = room.person(read.key) as Person;
    const { attempts } = collector;
    attempts?.follow(person);
    return json({
      ...describeNow(),
      name: person.name,
      isAnonymous: person.isAnonymous,
      isHelped: person.isHelped,
      collects: attempts !== undefined,
      held: attempts?.heldOf(person),
    } satisfies RoomAnswer);
  }

  /** Saves somebody's files, but only while the instructor collects, and only if that person is in the room. */
  function handIn({ room, collector }: typeof current, sent: string): HttpReply {
    const read = readHandedIn(sent, room.tasks);
    const person = room.person(read?.key ?? '');
    const attempts = room === current.room ? collector.attempts : undefined;
    if (read === undefined || person === undefined || attempts === undefined) {
      return text(400, 'Nobody collects that.');
    }
    if (Object.keys(read.files).length + read.tooLong.length === 0)
      return text(400, 'There is no code in that.');
    if (!attempts.save(read, person)) return text(503, 'There are too many.');
    return read.isUnaware
      ? text(413, 'A file is too long.')
      : json({ held: attempts.heldOf(person) });
  }

  async function deskOverview(): Promise<Desk> {
    const { room, collector, relay } = current;
    const { attempts } = collector;
    return {
      ...(await overview()),
      screen: `${privately()}/screen`,
      otherScreens: relay.screenCount,
      hasBegun: day.hasBegun,
      people: room.seats(),
      common: await stuckTogether(room),
      collected: attempts && {
        ...attempts.tally(),
        next: `npm run grade ${quotePath(relative(workingDirectory(), attempts.folder))}`,
      },
    };
  }

  function beginAgain(): void {
    const fresh = newSecrets();
    // The secrets change first, so that the former class's open pages don't hear of the new day.
    current = { ...current, ...fresh };
    day.beginAgain();
    current = newClass(fresh);
    onNewSecrets?.(fresh);
  }

  const desk = await serveDesk({
    port: ports[1],
    day,
    pages,
    current: () => current,
    beginAgain,
    overview: deskOverview,
    asset: (asked) => assets().get(asked),
  });
  const privately = () => `http://${HERE}:${desk.port}/${current.secret}`;

  return {
    get room() {
      return `http://${entrance()}`;
    },
    get screen() {
      return `http://${entrance()}/screen`;
    },
    get desk() {
      return privately();
    },
    ports: [server.port, desk.port],
    buildPages: () => Promise.all(assets().values()),
    close() {
      ended.abort();
      server.close();
      desk.close();
    },
  };
}

const NO_DECKS = 'A hand-out has no decks. Start the room in the checkout that it was made from.';
const NOT_HERE = "The decks only open on the instructor's laptop: press Open projector there.";
const NO_WORD =
  "That isn't the room's address, or no longer. Type the one that's on the projector.";
