/**
 * The line of a network partition, as SVG. The seats of the processes tile the picture, so it runs along each edge
 * between two that can't reach each other, however the rows wrap.
 */
export function partitionLine(elements: readonly HTMLElement[]): string {
  const seats = elements.map(
    ({ offsetLeft: left, offsetTop: top, offsetWidth, offsetHeight, dataset }) => {
      const cuts = JSON.parse(dataset['cuts'] ?? '[]') as readonly unknown[];
      return {
        id: dataset['seat'],
        cuts,
        left,
        top,
        right: left + offsetWidth,
        bottom: top + offsetHeight,
      };
    },
  );
  const edges = seats.flatMap((a, i) =>
    seats.slice(i + 1).flatMap((b) => {
      if (!a.cuts.includes(b.id) || !b.cuts.includes(a.id)) return [];
      const [x, y] = [Math.max(a.left, b.left), Math.max(a.top, b.top)];
      const [width, height] = [Math.min(a.right, b.right) - x, Math.min(a.bottom, b.bottom) - y];
      const touch =
        Math.min(width, height) >= -ROUNDING_PX && Math.max(width, height) > ROUNDING_PX;
      return touch ? { x, y, width, height } : [];
    }),
  );
  const [widest] = edges.toSorted((a, b) => b.width - a.width || b.y - a.y);
  if (widest === undefined) return '';
  const path = edges.map(
    ({ x, y, width, height }) => `M${x} ${y}${width > height ? `h${width}` : `v${height}`}`,
  );
  const line = `<path class="partition" d="${path.join('')}"/>`;
  if (widest.y < WORD_HEIGHT_PX) return line;
  return `${line}<text x="${widest.x + widest.width / 2}" y="${widest.y}" dy="-0.4em">partition</text>`;
}

/** Offsets are whole numbers, so neighbours may seem this far apart. */
const ROUNDING_PX = 2;
/** A line that begins at the top of the picture has no room for a word above it. */
const WORD_HEIGHT_PX = 20;
