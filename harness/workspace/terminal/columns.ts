import stringWidth from 'string-width';

/**
 * Rows of text in columns, each as wide as its widest cell. Colours take no room. Numbers are easier to
 * compare with `right`, which says from which column on the text stands on the right.
 *
 * ```ts
 * columns([['a', '100'], ['total', '7']], 1); // → ' a      100\n total    7'
 * ```
 */
export function columns(rows: readonly (readonly string[])[], right = Infinity): string {
  const widths = (rows[0] ?? []).map((_, i) =>
    Math.max(...rows.map((row) => stringWidth(row[i] ?? ''))),
  );
  const line = (row: readonly string[]) =>
    row.map((cell, i) => {
      const room = ' '.repeat((widths[i] as number) - stringWidth(cell));
      return i < right ? ` ${cell}${room}` : ` ${room}${cell}`;
    });
  return rows.map((row) => line(row).join(' ').trimEnd()).join('\n');
}
