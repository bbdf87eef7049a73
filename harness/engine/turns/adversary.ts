import type { Draw } from '../faults/lists.ts';
import type { ProcessId } from '../simulator/process.ts';
import { Moves } from './moves.ts';
import { drawMoves, drawOdds, type Move, type Odds, type Temper } from './odds.ts';
import type { Stage } from './stage.ts';

/**
 * Makes up a run from what the servers do, without knowing their protocol. A walk is a few random moves, in which rivals
 * take charge and are preempted. Then an audit brings any damage to the eyes of a client.
 */
export class Adversary {
  readonly #stage: Stage;
  readonly #draw: Draw;
  readonly #temper: Temper;
  readonly #odds: Odds;
  readonly #moves: Moves;
  /** The server that was in charge before this one. */
  #rival: ProcessId;

  constructor(stage: Stage, draw: Draw, temper: Temper) {
    this.#stage = stage;
    this.#draw = draw;
    this.#temper = temper;
    this.#odds = drawOdds(draw, temper, stage.servers.length > 1);
    this.#moves = new Moves(stage, draw, this.#odds, temper);
    this.#rival = this.#moves.who;
  }

  /** Plays one run. */
  play(): void {
    const moves = this.#moves;
    const { bulk } = this.#temper;
    if (bulk && moves.is(2)) moves.audience = moves.grown([], Infinity);
    if (bulk) this.#writeMany();
    for (let walks = bulk ? LONG_RUN_WALKS : 1; ;) {
      this.#walk();
      this.#audit();
      if (--walks === 0) return;
      Object.assign(this.#odds, drawOdds(this.#draw, this.#temper, moves.half > 0));
    }
  }

  #walk(): void {
    const moves = this.#moves;
    const draw = this.#draw;
    const odds = this.#odds;
    const { servers } = this.#stage;
    const choice = drawMoves(draw);
    moves.fuel = this.#stage.turns.length > 0 && moves.is(2) ? Infinity : 0;
    for (let left = draw.pick(odds.isDuel ? DUEL_MOVES : MOVES); left > 0; left--) {
      const switches = moves.is(odds.switches) || (moves.fuel <= 0 && !moves.is(4));
      if (switches) this.#switch();
      else if (moves.is(3)) moves.regroup();
      const longest = draw.pick([2, 4, 8]) * Math.max(1, servers.length - 1);
      moves.fuel = moves.is(odds.cuts) ? draw.integer(1, longest) : Infinity;
      moves.endsAtAnswer = moves.is(2);
      const resumes = switches && moves.is(odds.resumes) && moves.resumeOwn();
      if (!resumes)
        this.#move(switches && (odds.isDuel || !moves.is(4)) ? 'lead' : draw.pick(choice));
      if (switches && moves.is(odds.retries)) moves.retry(1);
      if (switches && moves.is(odds.strands)) this.#askMinority(draw.pick([1, 1, 2, 4, 4]));
      if (!moves.is(odds.echoes)) continue;
      // After an answer, its witnesses have something to forget. Before it, the server in charge waits for replies.
      const hasWitness = this.#stage.answerer !== undefined && moves.audience.length > 0;
      moves.echo(draw.pick(moves.is(4) ? servers : hasWitness ? moves.audience : [moves.who]));
    }
  }

  #move(move: Move): unknown {
    const moves = this.#moves;
    switch (move) {
      case 'lead':
        return moves.lead(moves.is(2));
      case 'ask':
        return moves.ask(moves.anyKind(), this.#draw.pick([1, 1, 1, 2, 4]));
      case 'wake':
        return moves.talk('wake');
      case 'resume':
        return moves.resumeAny();
      case 'late':
        return moves.deliverLate();
      case 'restart':
        return moves.restart(moves.is(2) ? moves.who : this.#draw.pick(this.#stage.servers));
      case 'retry':
        return moves.retry(1);
      case 'free':
        return moves.is(3) ? this.#writeMany() : moves.runFreely(moves.anyKind());
    }
  }

  #writeMany(): void {
    const { bulk = USUAL_BULK } = this.#temper;
    const most = Math.ceil(bulk * this.#draw.pick([0.25, 0.5, 0.5, 1]));
    this.#moves.runFreely('write', this.#draw.integer(1, most));
  }

  /** Another server takes charge: mostly one that has heard nothing, with a majority that overlaps as little as it can. */
  #switch(): void {
    const moves = this.#moves;
    const { who, half } = moves;
    // A server without rivals can only take over from its earlier life.
    if (half === 0) return void (moves.is(this.#odds.amnesia) && moves.restart(who));
    const outsiders = moves.outsiders();
    const others = this.#stage.servers.filter((id) => id !== who);
    const strays = moves.is(this.#odds.strays);
    const candidates = strays || outsiders.length === 0 ? others : outsiders;
    moves.who =
      !strays && candidates.includes(this.#rival) ? this.#rival : this.#draw.pick(candidates);
    this.#rival = who;
    if (moves.is(this.#odds.heals)) moves.audience = moves.grown([], Infinity);
    else if (strays && moves.is(2)) moves.regroup();
    else moves.audience = moves.grown(moves.grown([], half, outsiders), half, others);
    if (!moves.is(this.#odds.amnesia)) return;
    if (moves.is(4)) moves.restart(moves.who);
    for (const id of moves.audience) moves.restart(id);
  }

  /** A majority has to answer. Then a server that was left out gets each chance to contradict it. */
  #audit(): void {
    const moves = this.#moves;
    const odds = this.#odds;
    const { servers } = this.#stage;
    odds.preempts =
      odds.shifts =
      odds.interruptions =
      odds.halfDoneCrashes =
      odds.skips =
      odds.heals =
        0;
    moves.endsAtAnswer = true;
    if (moves.is(4)) {
      this.#askMinority(1);
      if (moves.is(2)) moves.echo(moves.who, true);
    }
    if (moves.is(2)) {
      if (moves.is(2)) moves.regroup();
      this.#getAnswer();
      if (moves.is(2)) this.#shakeWitnesses();
    }
    const loner = (moves.who = moves.is(4) ? this.#draw.pick(servers) : moves.who);
    this.#switch();
    const isOther = (id: ProcessId) => id !== loner;
    moves.audience = moves.grown(
      moves.audience.filter(isOther),
      moves.half,
      servers.filter(isOther),
    );
    if (moves.is(2) || !this.#getAnswer()) moves.runFreely(moves.is(4) ? 'read' : 'write');
    if (moves.is(odds.retries)) this.#repeatWrites();
    if (moves.is(4)) this.#shakeWitnesses();
    this.#rival = moves.who;
    moves.audience = moves.outsiders().filter(isOther);
    moves.who = loner;
    moves.fuel = Infinity;
    moves.ask(moves.is(3) ? 'write' : 'read');
    moves.echo(loner, true);
    if (moves.is(2)) return;
    moves.fuel = Infinity;
    if (moves.is(2)) moves.lead(true);
    else moves.runFreely('read');
  }

  /** Returns whether the server in charge gets a request answered. */
  #getAnswer(): boolean {
    const moves = this.#moves;
    moves.fuel = Infinity;
    if (moves.is(2)) moves.resumeOwn();
    return moves.fuel <= 0 || moves.lead(true);
  }

  /** The server in charge is asked while only a minority hears it. */
  #askMinority(times: number): void {
    const moves = this.#moves;
    moves.audience = moves.grown([], moves.half - 1);
    moves.fuel = Infinity;
    moves.ask(times > 1 ? 'write' : moves.anyKind(), times);
  }

  /** The server in charge may have got the old writes' effects, but not the knowledge that they're done. */
  #repeatWrites(): void {
    const moves = this.#moves;
    moves.endsAtAnswer = false;
    moves.fuel = Infinity;
    moves.retry(AUDITED_WRITES);
    moves.ask('read');
    moves.endsAtAnswer = true;
  }

  /** The witnesses of an answer get each chance to forget it. */
  #shakeWitnesses(): void {
    const moves = this.#moves;
    for (const id of moves.audience) {
      if (moves.is(2)) moves.restart(id);
      moves.echo(id, true);
    }
  }
}

/** The moves of a walk. */
const MOVES = [4, 5, 6, 7, 8, 9, 10, 11];
const DUEL_MOVES = [2, 3, 3, 4, 4, 5];
/** An audit repeats so many writes. That's all of most runs. */
const AUDITED_WRITES = 6;
/** The writes that a long run begins with take as long as a few walks, so several share them. */
const LONG_RUN_WALKS = 3;
/** The most writes of a free turn, unless the temper has its own `bulk`. */
const USUAL_BULK = 16;
