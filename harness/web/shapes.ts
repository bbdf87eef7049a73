// The shapes of values, and the crown of a leader. The decks' scenes and the pictures of runs draw the same ones. Rival
// values differ in shape as well as in tone, so they need no colour.

export type Shape = keyof typeof OUTLINES;

/** Around the origin, with this radius. */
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

export const TONES = `
:host, :root { --cool: #174a7c; --cool-ground: #dbe9f8; --warm: #8a3200; --warm-ground: #ffa54a; }
@media (prefers-color-scheme: dark) { :host, :root { --cool: #a9cbf2; --cool-ground: #1d3048; --warm: #ffb061; --warm-ground: #ffb061; } }
.token, .disc { --tone: var(--cool); --fill: var(--cool-ground); --word: var(--cool); }
.burst { --tone: var(--warm); --fill: var(--warm-ground); --word: #2b1000; }
.box { --tone: var(--ink); --fill: var(--paper, var(--ground)); --word: var(--ink); }
.token :is(circle, path, rect) { fill: var(--fill); stroke: var(--tone); stroke-linejoin: round; }
.crown { fill: var(--warm-ground); stroke: var(--warm); stroke-linejoin: round; }
`;
