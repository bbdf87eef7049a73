// What a tour's page is showing, and the words and buttons for that.
import type { SwitchOnPage, TourResult } from '../../../attempt/load-tour.ts';
import type { Detour } from '../../../engine/tour/detour.ts';
import type { Scene } from '../../../engine/tour/director.ts';
import type { PlayedTour } from '../../../engine/tour/play-tour.ts';
import type { Replays } from '../../../engine/tour/replays.ts';

/** The tour's scenes. `place` counts from 0. */
export interface Watching {
  readonly kind: 'watching';
  readonly played: PlayedTour;
  readonly place: number;
}

/** Somebody makes the moves. With `removed`, the code lacks that rule. */
export interface Playing {
  readonly kind: 'playing';
  readonly played: TourResult;
  readonly detour: Detour;
  readonly removed: SwitchOnPage | undefined;
}

/** Winning moves as scenes, without the rule or with it. */
export interface Replaying {
  readonly kind: 'replaying';
  /** One of the `replays`. */
  readonly played: PlayedTour;
  readonly place: number;
  readonly replays: Replays;
  readonly removed: SwitchOnPage;
  /** The game to go back to. A hand-out has none. */
  readonly game: Playing | undefined;
}

export type View = Watching | Playing | Replaying;

/** A stretch of the run, with the words above it. */
export interface Shown extends Pick<Scene, 'caption' | 'first' | 'last' | 'chart'> {
  readonly endMs?: number;
  readonly badge: string;
  readonly tone: 'plain' | 'bad' | 'good';
  /** A second line, about what has just happened. */
  readonly detail?: string | undefined;
}

/** With `trouble`, one more scene has the run after the last one that the code got through. */
export function sceneCount({ scenes, trouble }: PlayedTour): number {
  return scenes.length + (trouble === undefined ? 0 : 1);
}

/** `allScenes` is the number of scenes that the solution gets through. */
export function shownIn(view: View, allScenes: number): Shown {
  if (view.kind === 'playing') return shownGame(view);
  const { played, place } = view;
  const scene = played.scenes[place];
  const badge =
    view.kind === 'watching' ? `${place + 1}/${allScenes}` : place > 0 ? `Move ${place}` : 'Start';
  if (scene === undefined)
    return {
      badge: `${badge} ✗ Stopped`,
      tone: 'bad',
      caption: played.trouble ?? '',
      ...restOf(played),
    };
  if (view.kind === 'watching') return { ...scene, badge, tone: 'plain' };
  const { flaw, rule } = view.removed;
  if (scene.part === 'fault') return { ...scene, badge: '✗ Broken', tone: 'bad', detail: flaw };
  if (scene.part === 'recovery')
    return {
      ...scene,
      badge: `✓ Saved in move ${place}`,
      tone: 'good',
      caption: rule,
      detail: scene.caption,
    };
  const detail = played === view.replays.saved ? 'The same moves, with the rule in place.' : flaw;
  return { ...scene, badge, tone: 'plain', detail };
}

function shownGame({ played, removed }: Playing): Shown {
  const { trouble, challenge, detour } = played;
  if (trouble !== undefined)
    return {
      badge: '✗ Broken',
      tone: 'bad',
      caption: trouble,
      detail: removed?.flaw,
      ...restOf(played),
    };
  const move = detour?.made.at(-1);
  return {
    badge: 'Your turn',
    tone: 'plain',
    caption: removed
      ? `${removed.flaw} ${challenge}`
      : `${challenge} Right code won't let you, so see what stops you.`,
    detail: move ? move.remark : `${removed?.opening?.position ?? ''} ${HOW_TO_MOVE}`,
    ...restOf(played),
  };
}

/** The entries that follow the last scene. */
function restOf({ scenes, trace }: PlayedTour): Pick<Scene, 'first' | 'last'> {
  return { first: (scenes.at(-1)?.last ?? -1) + 1, last: trace.entries.length - 1 };
}

/** The labels of the buttons that a view has, by their ids, and the one that people should press next. */
export function buttonsIn(view: View, hasSwitches: boolean) {
  const isAtEnd = view.kind !== 'playing' && view.place === sceneCount(view.played) - 1;
  const isBroken =
    view.kind === 'playing'
      ? view.played.replays !== undefined
      : view.kind === 'replaying' && isAtEnd && view.played === view.replays.broken;
  const labels = {
    back: view.kind === 'playing' ? '↶ Undo' : '← Back',
    next: view.kind !== 'playing' && 'Next →',
    'show-me': view.kind === 'playing' && view.removed && !isBroken && 'Show me',
    restore: isBroken && 'Put the rule back',
    resume: view.kind === 'replaying' && view.game && 'My moves',
    'break-it':
      hasSwitches && (view.kind === 'watching' || !view.removed ? 'Break it' : 'Another rule'),
    'take-over':
      view.kind === 'watching' ? view.played.challenge && 'Take over' : 'Back to the scenes',
  };
  return { labels, isAtEnd, main: isBroken ? 'restore' : isAtEnd ? 'break-it' : 'next' };
}

const HOW_TO_MOVE = 'Tap a button on a card, or a message to deliver it.';
