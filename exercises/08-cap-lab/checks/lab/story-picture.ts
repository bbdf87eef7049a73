// Draws a run like a map: the clients at the top and the bottom, their nodes between them, and the line in the middle.
// A node's row has the colour of the value that it holds, so one sees the two sides drift apart.
import type { LabArrow, LabLane, LabLook, LabMark, LabTimeline, Operation } from '#harness';
import type { Person, Settings } from './stories.ts';
import { type Crossing, NODES, type Request, type Run } from './story-run.ts';

const LINE = 'the line';
const NODE_HEIGHT = 0.55;
/** The bar of a shorter wait would hide behind its token. */
const MIN_BAR_MS = 10;
const NOTE_PLACES = { Alice: 'above', Carol: 'above', Bob: 'below' } as const;
/** Leaves room for the last token and its note. */
const END_MARGIN = 1.04;

export function drawRun(run: Run, { isCut, west, slowMs }: Settings): LabTimeline {
  const { story, near, far, requests } = run;
  const untilMs = Math.max(story.axisMs, ...requests.map(({ endMs }) => END_MARGIN * endMs));
  const cut = { from: story.cut.from, to: Math.min(story.cut.to, untilMs) };
  const hasLine = far.length > 0;
  const hasCarol = requests.some(({ person }) => person === 'Carol');
  const labels = ['Alice', ...(hasCarol ? ['Carol'] : []), ...near, ...(hasLine ? [LINE] : [])];
  labels.push(...far, 'Bob');

  const arrows = requests
    .flatMap((each) => pickCrossings(each, run))
    .map((each) => drawWay(each, labels));
  /** When a stem, an arrow or the edge of the cut touches a node's row. */
  const listBusyTimes = (node: string) => {
    const lane = labels.indexOf(node);
    const stems = requests.filter(({ client }) => near.includes(client) === near.includes(node));
    const passing = arrows.filter(
      ({ fromLane, toLane }) => (fromLane - lane) * (toLane - lane) <= 0,
    );
    const ends = passing.flatMap(({ from, to }) => [from, to]);
    return [...stems.map(({ endMs }) => endMs), ...ends, ...(isCut ? [cut.from] : [])];
  };

  const drawLane = (label: string): LabLane => {
    if (label === LINE) {
      const wall: LabMark = {
        ...cut,
        look: 'leads',
        text: 'the line is cut',
        says: 'No message gets across.',
      };
      return {
        label: '',
        detail: LINE,
        smallPrint: 'detail',
        height: hasCarol ? 0.5 : 0.9,
        marks: isCut ? [wall] : [],
      };
    }
    const own = requests.filter(({ person }) => person === label);
    if (own[0] === undefined)
      return {
        label,
        height: NODE_HEIGHT,
        marks: drawValues(label, run, untilMs, listBusyTimes(label)),
      };
    return {
      label,
      detail: west.includes(own[0].client) ? 'west' : 'east',
      smallPrint: 'detail',
      // Bob's note stands below him, and Carol's in the lower part of Alice's lane.
      height: label === 'Bob' ? 1.7 : label === 'Alice' && hasCarol ? 1.5 : 1,
      marks: own.flatMap((each) => drawRequest(each, run, labels, isCut)),
    };
  };
  return {
    untilMs,
    fault: isCut && hasLine ? { ...cut, label: '' } : undefined,
    lanes: labels.map(drawLane),
    arrows,
    legend: [
      ['first', story.showsVersions ? 'a node’s value (and version)' : 'a node’s value'],
      ['leads', slowMs > 0 ? 'a message, slow from n1' : 'a message', 'arrow'],
      ...(requests.some(lacksMajority) ? [['risky', 'no majority replies'] as const] : []),
      ...(requests.some(hasWaited) ? [['hollow', 'waits for replies'] as const] : []),
    ],
  };
}

const countReached = ({ repliers }: Request) => Math.max(1, repliers.length);
const lacksMajority = (request: Request) =>
  request.respondedAt === undefined && countReached(request) < NODES.length / 2;
const hasWaited = ({ invokedAt, respondedAt = invokedAt }: Request) =>
  respondedAt - invokedAt >= MIN_BAR_MS;

/** The clients count from 1, so the initial null is shown as 0. */
const showValue = ({ op, argument, result }: Operation) =>
  `${(op === 'write' ? argument : result) ?? 0}`;

function lookOf(value: unknown): LabLook {
  return (['first', 'second', 'third'] as const)[(Number(value) - 1) % 3] ?? 'faint';
}

export function describeRequest(request: Request, { requests }: Run): string {
  const { person, client, op, invokedAt, endMs, respondedAt, missed } = request;
  if (respondedAt === undefined) return `${person}’s ${op} gets no answer from ${client}.`;
  const did = `${person} ${op}s ${showValue(request)}`;
  if (missed === undefined) return `${did} at ${client}, which takes ${endMs - invokedAt} ms.`;
  const other: Person = requests.find((each) => each.client === missed.client)!.person;
  const had = missed.op === 'write' ? 'written' : 'read';
  return `${did}, although ${other} has already ${had} ${showValue(missed)}.`;
}

/** The nodes of a side are only a ms apart, so the values are written on just one of them. */
function drawValues(
  node: string,
  { story, near, far, copies }: Run,
  untilMs: number,
  busyTimes: readonly number[],
): LabMark[] {
  const hasWords = [near, far.toReversed()].some(
    (side) => node === side[Math.floor((side.length - 1) / 2)],
  );
  const held = [
    { atMs: 0, value: 0, version: undefined },
    ...copies.filter((each) => each.node === node && each.atMs < untilMs),
  ];
  return held.map(({ atMs, value, version }, nth) => {
    const stamp = version && `${version.counter}.${version.writer}`;
    const bar = { from: atMs, to: held[nth + 1]?.atMs ?? untilMs };
    return {
      ...bar,
      textWithin: findLongestGap(bar, busyTimes),
      look: lookOf(value),
      isFlat: true,
      text: hasWords ? `${value}${story.showsVersions && stamp ? ` (${stamp})` : ''}` : '',
      says: `${node} holds ${value}${stamp ? `, with version ${stamp}` : ''}.`,
    };
  });
}

/** The longest part of a bar in which no stem or arrow begins or ends. */
function findLongestGap({ from, to }: Pick<LabMark, 'from' | 'to'>, busyTimes: readonly number[]) {
  const edges = [from, ...busyTimes.filter((ms) => from < ms && ms < to), to].toSorted(
    (a, b) => a - b,
  );
  return edges
    .slice(1)
    .map((end, nth) => ({ from: edges[nth]!, to: end }))
    .reduce((longest, gap) => (gap.to - gap.from > longest.to - longest.from ? gap : longest));
}

/** A bar for the wait, and a token for its end, whose stem leads to the nodes that replied on the client's side. */
function drawRequest(
  request: Request,
  run: Run,
  labels: readonly string[],
  isCut: boolean,
): readonly LabMark[] {
  const { person, client, op, invokedAt, endMs, respondedAt, argument, missed, repliers } = request;
  const side = run.near.includes(client) ? run.near : run.far;
  const asked = side.filter((id) => id === client || repliers.includes(id));
  const token = {
    from: endMs,
    to: endMs,
    shape: op === 'write' ? 'square' : 'round',
    stops: asked.map((id) => labels.indexOf(id)),
    text: showValue(request),
    says: describeRequest(request, run),
  } as const;
  const note = (text: string) => ({ text, place: NOTE_PLACES[person] });
  const wait = (look: LabLook, text: string): LabMark[] =>
    endMs - invokedAt >= MIN_BAR_MS
      ? [{ from: invokedAt, to: endMs, look, text, isTokenAtEnd: true }]
      : [];
  if (respondedAt === undefined) {
    const why = lacksMajority(request)
      ? `only ${countReached(request)} of ${NODES.length}`
      : 'waits';
    return [
      ...wait('risky', `${op}: ${why}`),
      { ...token, look: 'bad', text: '?', note: note('no answer') },
    ];
  }
  const look = op === 'write' ? lookOf(argument) : missed ? 'bad' : 'good';
  const time = `${endMs - invokedAt} ms`;
  // Without a cut, a read's wait is the point, so its figure goes into the note, which also fits on a phone.
  const isTimed = op === 'read' && !isCut;
  const says = isTimed ? `reads in ${time}` : `${op}s`;
  return [
    ...wait('hollow', isTimed ? '' : time),
    { ...token, look, note: note(missed ? 'old value' : says) },
  ];
}

/**
 * The messages that explain a request: those that carry its write, and those that it had to wait for. All nodes of a
 * side get the same ones at the same time, so the node next to the line stands for them.
 */
function pickCrossings(request: Request, { near, far, crossings }: Run): readonly Crossing[] {
  const { client, op, invokedAt, endMs, respondedAt } = request;
  const partner = near.includes(client) ? far[0] : near.at(-1);
  const between = (a?: string, b?: string) =>
    crossings.filter(({ from, to, sentMs }) => {
      return from === a && to === b && invokedAt <= sentMs && sentMs <= endMs;
    });
  return between(client, partner)
    .filter(({ message }) => message.type === 'fetch' || message.type === 'store')
    .flatMap((sent) => {
      const reply = between(partner, client).find(
        ({ message, sentMs }) => sentMs === sent.dueMs && message.request === sent.message.request,
      );
      if (reply) return [sent, reply];
      const carriesWrite = op === 'write' && sent.message.type === 'store';
      return carriesWrite || respondedAt === undefined ? [sent] : [];
    });
}

/** A lost message ends at the near edge of the cut. */
function drawWay(crossing: Crossing, labels: readonly string[]): LabArrow {
  const { message, from, to, sentMs, dueMs, isLost } = crossing;
  const look = message.type === 'store' ? lookOf(message.value) : undefined;
  const [fromLane, toLane, line] = [labels.indexOf(from), labels.indexOf(to), labels.indexOf(LINE)];
  if (!isLost) return { from: sentMs, to: dueMs, fromLane, toLane, isLost, look };
  const edge = fromLane < line ? line : line + 1;
  return { from: sentMs, to: (sentMs + dueMs) / 2, fromLane, toLane: edge, isLost, look };
}
