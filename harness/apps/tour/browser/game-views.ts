// The words and the board position for each phase of "Break it", as pure functions that game.ts calls. People play
// (`playingView`) or watch a known win (`demonstrationView`) until the code that lacks a rule violates a guarantee
// (`brokenView`). Then they can watch the same moves with the rule put back (`savedView`).
//
// A replay is stored like a tour: scene 0 is the position before any move, and scene n is move n.
import type { TourResult } from '../../../teaching/attempt/load-tour.ts';
import { plural } from '../../../engine/text/plural.ts';
import type { FollowedDetour } from '../../../teaching/tour/detour.ts';
import type { Scene } from '../../../teaching/tour/director.ts';
import { LET_TIME_PASS } from '../../../teaching/tour/moves.ts';
import type { PlayedTour } from '../../../teaching/tour/play-tour.ts';
import type { Replays } from '../../../teaching/tour/replays.ts';
import { explainTick, type Winner } from './credit.ts';
import type { GameView } from '../../../web/game/game-view.ts';
import { drawCycle } from '../../../web/game/lanes.ts';
import { movesOnBoard } from '../../../web/game/position.ts';
import { type Html, html } from '../../../web/html.ts';
import { brokenPanel, savedPanel } from './endings.ts';
import type { TourHost } from './host.ts';
import { type BreakableRule, hasBrokenRule, rulesOf, unbrokenRules } from './rules.ts';

/**
 * The part of a view that depends on the phase. game.ts adds the exercise's title, the list of rules and the buttons.
 */
export type GameContent = Omit<GameView, 'context' | 'switcher' | 'actions' | 'moreActions'>;

/** A game that waits for the next move. Without a `rule`, nothing is missing from the code. */
export function playingView(
  host: TourHost,
  { trace, clients, table }: TourResult,
  { made, start, moves, violation, nowMs }: FollowedDetour,
  rule: BreakableRule | undefined,
  isOwnCode: boolean,
): GameContent {
  const whose = isOwnCode
    ? html`<b>This is your code.</b> If it's right, you won't manage, so see what stops you.`
    : html`<b>No rule is missing,</b> so you won't manage. See what stops you.`;
  return {
    heading: violation ? 'This run breaks the code' : (table?.task ?? taskOf(host)),
    lead: violation ?? (rule ? flawOf(rule) : whose),
    position: {
      // A short run has no legend yet, but that's when people need it most.
      trace: { ...trace, legend: host.tour.recording.trace.legend ?? '' },
      clients,
      table,
      violation,
      nowMs,
      cursor: trace.entries.length - 1,
      since: made.at(-1)?.first ?? start,
      ...movesOnBoard(moves),
    },
    moves: made,
    status:
      made.length > 0
        ? undefined
        : html`<b>Your move.</b>
            ${table ? HOW_TO_TAKE_TURNS : (rule?.opening?.position ?? HOW_TO_PLAY)}`,
  };
}

/** The end of a winning run. It only congratulates people who have found that run themselves. */
export function brokenView(
  host: TourHost,
  rule: BreakableRule,
  { broken, explanation }: Replays,
  winner: Winner,
  restore: () => void,
): GameContent {
  const count = broken.scenes.length - 1;
  const { position, moves } = afterMoves(broken, count);
  const [all, left] = [rulesOf(host).length, unbrokenRules(host).length];
  const par = isAbovePar(rule, count) ? `, and it can be done in ${rule.win.length}` : '';
  const tally = left === 0 ? 'every rule of this exercise' : `${all - left} of the ${all} rules`;
  const isOwnWin = winner === 'player';
  const tick = rule.recorded ? '' : ` ${explainTick(winner, hasBrokenRule(host, rule), TRY_IT)}`;
  return {
    heading: isOwnWin ? 'You broke it!' : 'This run breaks it',
    lead: isOwnWin
      ? html`That took ${plural(count, 'move')}${par}.
          <span class="rule-tally">You've broken ${tally}.</span>`
      : `${rule.flaw} It takes ${plural(count, 'move')} here to show why that's wrong.${tick}`,
    position: { ...position, violation: broken.scenes[count]?.caption },
    moves,
    ending: {
      isWin: true,
      panel: html`${drawCycle(broken.table)}${brokenPanel(host, rule)}`,
      handlers: { restore },
      explanation,
    },
  };
}

/** A winning run that's being shown, after `count` of its moves. */
export function demonstrationView(
  host: TourHost,
  rule: BreakableRule,
  { broken }: Replays,
  count: number,
): GameContent {
  const lead = rule.recorded
    ? 'This kata came without solutions, so you can only watch.'
    : 'Here is one way.';
  return {
    heading: broken.table?.task ?? taskOf(host),
    lead: flawOf(rule),
    status:
      count > 0
        ? undefined
        : html`<b>${lead}</b> ${broken.table ? '' : (rule.opening?.position ?? '')}`,
    ...afterMoves(broken, count),
  };
}

/** The same moves with the rule in place, after `count` of them. They end where the rule makes the difference. */
export function savedView(
  host: TourHost,
  rule: BreakableRule,
  { saved }: Replays,
  count: number,
): GameContent {
  const isAtEnd = count === saved.scenes.length - 1;
  return {
    heading: isAtEnd ? `The rule stops this run in move ${count}` : 'The same moves, with the rule',
    lead: html`<b class="rule-back">The rule is back:</b> ${midSentence(rule.rule)}`,
    status: count > 0 ? undefined : 'This is where the game began.',
    ending: isAtEnd
      ? { isWin: false, panel: savedPanel(host, rule, differencesIn(saved)) }
      : undefined,
    ...afterMoves(saved, count),
  };
}

/** What a process did without the rule, what it does with it, and which move that prevents, if any. */
function differencesIn({ scenes }: Replays['saved']): readonly string[] {
  return scenes.at(-1)?.caption.split(/(?<=\.) (?=With it, |So move )/) ?? [];
}

/**
 * Whether a win took more moves than the rule's stored win, which is the par. Letting the clock run saves moves without
 * taking any skill, so a stored win that does so sets no par.
 */
export function isAbovePar({ win }: BreakableRule, moveCount: number): boolean {
  return !win.includes(LET_TIME_PASS) && moveCount > win.length;
}

/** The board and the list of moves after the first `count` moves of a replay. */
function afterMoves(
  { trace, clients, scenes, table }: PlayedTour,
  count: number,
): Pick<GameView, 'position' | 'moves'> {
  const { first, last } = scenes[count] as Scene;
  return {
    position: { trace, clients, table, cursor: last, since: count > 0 ? first : last + 1 },
    moves: scenes.slice(1, count + 1),
  };
}

/** The challenge as a heading: "Try to get two leaders." becomes "Get two leaders". */
export function taskOf({ tour }: TourHost): string {
  const { challenge = '' } = tour.recording;
  return challenge.replace(/^Try to (.)/, (_, letter) => letter.toUpperCase()).replace(/\.$/, '');
}

function flawOf({ title, flaw }: BreakableRule): Html {
  return html`<b class="rule-missing">The rule “${title}” is missing,</b> so ${midSentence(flaw)}`;
}

/** Makes a sentence fit into the middle of another. Only a first word that can't be a name loses its capital letter. */
function midSentence(sentence: string): string {
  return sentence.replace(/^(An?|The|Each|Every|Only|Half|In|After)\b/, (word) =>
    word.toLowerCase(),
  );
}

/** The button that starts over after somebody else's win. */
export const TRY_IT = 'Try it yourself';
const HOW_TO_TAKE_TURNS = 'You choose whose step comes next.';
const HOW_TO_PLAY =
  "You're the network, so a message waits until you deliver it or let the clock run.";
