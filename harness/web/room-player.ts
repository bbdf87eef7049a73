// What a room's stage (apps/room/browser/stage.ts) may ask of the slides in its frame (slides/player/in-room.ts).

/** The slides' page offers this as the global `roomPlayer`, if its address has `?room`. */
export interface RoomPlayer {
  /**
   * Shows a slide with a number of its fragments revealed, and resolves with how many it has. A call has to wait for
   * the previous one. It rejects with a sentence if there's no such slide.
   */
  show(place: DeckPlace, fragment: number | 'last'): Promise<number>;
  /** Whether the current slide has a lab, whose controls the other windows follow. */
  hasLab(): boolean;
  /** The settings of the current slide's labs, as a text for `showLabs` on another screen. */
  readLabs(): string;
  /** Gives labs the settings from `readLabs`, if they're at the same stop. Any other text is ignored. */
  showLabs(text: string): void;
  /** Whether somebody has opened the whole run of a scene on the current slide. */
  hasOpenRun(): boolean;
  /** Lets the current slide count down, or ends that. Returns whether the slide now shows the clock. */
  countDown(countdown: SlideCountdown | undefined): boolean;
}

/** A lab sends this to its document whenever its settings have changed. */
export const LAB_EVENT = 'lab-settings';

export interface DeckPlace {
  readonly deck: string;
  /** Counted from 0. */
  readonly slide: number;
  /** The one question to show of the slide "Questions", counted from 1. */
  readonly question?: number | undefined;
  /** The minutes for writing, in place of those that the slide names. */
  readonly minutes?: number | undefined;
}

export interface SlideCountdown {
  /** Such as `8:40`, with `left to write` as its caption. */
  readonly time: string;
  readonly caption: string;
  /** How many people are here, and where latecomers join. */
  readonly attendance: { readonly count: number; readonly address: string } | undefined;
  /** Says how many people are stuck at one guarantee, and what it promises. */
  readonly stuck: { readonly heading: string; readonly promise: string } | undefined;
  /** How much of a range of steps, or of the whole exercise, is green in the class. Undefined if that's unknown. */
  percentGreen(steps?: readonly [first: number, last: number]): number | undefined;
}
