// Generated schedules have the rows of the tables, with `any answer` in each cell.
// `row(text, servers)` is a row whose message reaches these servers. `draw.chance(n)` is true once in n times.
import { type AnyRow, anyRow, type Draw, row } from '#harness';
import { type ShardId, shardIds, shardOf } from '../moving-a-shard.ts';
import { FIRST_OWNERS, KEYS, type Move, SERVERS, type StepName } from './cluster.ts';

type Ingredient = StepName | 'retries' | 'crashes' | 'late copies' | 'other shards';
/** The text of a request or a step that can be repeated, and its shard. */
type Asked = { readonly text: string; readonly shard: ShardId };

/** What a request adds. Equal amounts are common, and so is a sum of 0. */
const AMOUNTS = [5, 5, 5, -5, -5, 1, -20, 0, 0.5];
/** Where the numbers of requests and moves begin. They soon get another digit, or outgrow 32 bits. */
const FIRST_NUMBERS = [0, 0, 7, 97, 2 ** 32 - 3];

/** Requests of two clients, mixed with these kinds of rows. It tracks the moves, so that most rows can happen. */
export const anyRows =
  (...ingredients: Ingredient[]) =>
  (draw: Draw, size: number, isEarly = false): AnyRow[] => {
    const rows: AnyRow[] = [];
    const servers = SERVERS.slice(0, size);
    // Most rows are about one shard. With `isEarly`, that's A, and numbers are small.
    const mainShard = isEarly ? 'A' : draw.pick(shardIds);
    const firstNumber = isEarly ? 0 : draw.pick(FIRST_NUMBERS);
    const owners = { ...FIRST_OWNERS };
    const requests = new Map<string, Asked>();
    const moves: (Move & { step: StepName | 'done' })[] = [];
    const steps: Asked[] = [];
    /** True once in so many times, if the schedule has this ingredient. */
    const sometimes = (kind: Ingredient, oneIn: number) =>
      ingredients.includes(kind) && draw.chance(oneIn);

    /** A client with an old map may ask each server. */
    const ask = ({ text, shard }: Asked) =>
      rows.push(row(text, draw.chance(3) ? servers : [owners[shard]]));

    /** Requests overtake each other, and both clients use the same numbers. */
    function addRequest(
      shard: ShardId,
      key = draw.pick(KEYS.filter((each) => shardOf(each) === shard)),
    ) {
      const client = draw.pick(['alice', 'bob']);
      let seq = firstNumber + draw.pick([1, 1, 1, 9]);
      while (requests.has(`${client} ${seq}`)) seq++;
      const text = `${client} requests ${seq}: add ${draw.pick(AMOUNTS)} to ${key}`;
      requests.set(`${client} ${seq}`, { text, shard });
      ask({ text, shard });
    }

    function addLateCopy({ text, shard }: Asked) {
      rows.push(draw.chance(6) ? anyRow.oldMessage(draw, draw.pick(servers)) : row(text));
      if (draw.chance(2)) addRequest(shard);
    }

    function addMove(shard: ShardId) {
      const to = draw.pick(servers.filter((id) => id !== owners[shard]));
      const move = (moves.at(-1)?.move ?? firstNumber) + draw.pick([1, 1, 1, 2]);
      moves.push({ move, shard, from: owners[shard], to, step: 'freeze' });
      rows.push(row(`move ${move} takes ${shard} to ${to}`));
    }

    /** Adds the next step of one of the shard's open moves, or begins a new move. */
    function addStep(shard: ShardId) {
      const open = moves.filter((each) => each.shard === shard && each.step !== 'done');
      const mayMove = open.every(({ step }) => step === 'drop');
      const due = open.filter(({ step }) => ingredients.includes(step as StepName));
      if (mayMove && (due.length === 0 || draw.chance(2))) return addMove(shard);
      if (due.length === 0) return;
      const move = draw.pick(due);
      const text = `${move.step} ${move.move}`;
      if (move.step === 'install') owners[shard] = move.to;
      if (sometimes('crashes', 5))
        rows.push(anyRow.crash(draw, move.step === 'install' ? move.to : move.from));
      if (draw.chance(4)) return void rows.push(row(`${text}, answer lost`));
      rows.push(row(text));
      steps.push({ text, shard });
      move.step = ({ freeze: 'install', install: 'drop', drop: 'done', done: 'done' } as const)[
        move.step
      ];
    }

    const minRows = ingredients.includes('install') ? 60 : 20;
    while (rows.length < minRows) {
      const shard = sometimes('other shards', 3) ? draw.pick(shardIds) : mainShard;
      if (sometimes('crashes', 10)) rows.push(anyRow.crash(draw, draw.pick(servers)));
      else if (sometimes('late copies', 6) && steps.length > 0) addLateCopy(draw.pick(steps));
      else if (draw.chance(40)) rows.push(anyRow.longAbsence(draw));
      else if (ingredients.includes('freeze') && !draw.chance(3)) addStep(shard);
      else if (sometimes('retries', 3) && requests.size > 0) ask(draw.pick([...requests.values()]));
      else addRequest(shard);
    }
    // In the end, each reply and each counter has to be there.
    if (ingredients.includes('retries')) for (const request of requests.values()) ask(request);
    for (const key of KEYS)
      if (rows.some(({ text }) => text.endsWith(key))) addRequest(shardOf(key), key);
    return rows;
  };
