// The shapes of values, and the crown of a leader. The decks' scenes and the pictures of runs draw the same ones. Rival
// values differ in shape as well as in tone, so they need no colour.

export type Shape = keyof typeof OUTLINES;

/** For each shape, a function that draws its outline as SVG, around the origin and with the radius `r`. */
export const OUTLINES = {
  disc: circle,
  question: circle,
  box(r: number): string {
    const half = 0.9 * r;
    return `<rect x="${-half}" y="${-half}" width="${2 * half}" height="${2 * half}" rx="6"/>`;
  },
  /** A leaf: a square with two round corners. People's own scenes ask for it by this name. */
  burst(r: number): string {
    const half = Math.round(0.95 * r);
    const arc = `A${half} ${half} 0 0 1`;
    return `<path d="M${-half} 0${arc} 0 ${-half}H${half}V0${arc} 0 ${half}H${-half}Z"/>`;
  },
};

function circle(r: number): string {
  return `<circle r="${r}"/>`;
}

export const CROWN = '<path class="crown" d="M-26 4l-4 -30l14 12l12 -20l12 20l14 -12l-4 30z"/>';

/** Gives each shape the colours of its value: `--tone` for its outline, `--fill` inside, and `--word` for its text. */
export const TONES = `
.token, .disc { --tone: var(--first); --fill: var(--first-soft); --word: var(--first-text); }
.burst { --tone: var(--second); --fill: var(--second-soft); --word: var(--second-text); }
.box { --tone: var(--third); --fill: var(--third-soft); --word: var(--third-text); }
.token :is(circle, path, rect) { fill: var(--fill); stroke: var(--tone); stroke-linejoin: round; }
.crown { fill: var(--ink); stroke: var(--ink); stroke-linejoin: round; }
`;
