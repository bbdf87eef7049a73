// Draws one step of an attempt beside the solution's.
import { type Html, html } from '../../../../web/html.ts';
import type { ComparedLine, ComparedRow } from '../../code/code-review.ts';

export function renderSides(name: string, rows: readonly ComparedRow[]): Html {
  const lines = rows.map((row, i) => {
    // Fields stay together, and a function has a gap on either side.
    const isApart = i > 0 && begins(row) && !(begins(rows[i - 1]) && begins(rows[i + 1]));
    const cells = [
      renderCell('theirs', row.theirs, row.ours),
      renderCell('ours', row.ours, row.theirs),
    ];
    return html`<tr class="${isApart ? 'apart' : ''}">
      ${cells}
    </tr>`;
  });
  return html`<table class="sides">
    <thead>
      <tr>
        <th>${name}'s code</th>
        <th>The solution</th>
      </tr>
    </thead>
    <tbody>
      ${lines}
    </tbody>
  </table>`;
}

/** Whether a row begins a declaration, or lies beyond the last one. */
function begins(row: ComparedRow | undefined): boolean {
  return [row?.theirs, row?.ours].every((line) => line?.isFirst ?? true);
}

function renderCell(
  side: keyof ComparedRow,
  line: ComparedLine | undefined,
  opposite: ComparedLine | undefined,
): Html {
  if (line === undefined)
    return side === 'theirs' && opposite?.differs
      ? html`<td class="lacks">no such line</td>`
      : html`<td></td>`;
  const code = html`<code>${highlight(line.text)}</code>`;
  const file = line.isFirst && line.file ? html` <span class="quiet">in ${line.file}</span>` : '';
  return html`<td data-line="${line.number}" class="${line.differs ? side : ''}">
    ${code}${file}
  </td>`;
}

/** Colours a line without the editor's parser, which would be most of the page's script. */
function highlight(line: string): readonly (Html | string)[] {
  return line.split(TOKEN).map((part, i) => {
    if (i % 2 === 0) return part;
    if (part.startsWith('/')) return html`<span class="quiet">${part}</span>`;
    if (/^['"`]/.test(part)) return html`<i>${part}</i>`;
    return KEYWORDS.has(part) ? html`<b>${part}</b>` : part;
  });
}

/** A comment, a string, or a word with the dot before it. */
const TOKEN = /(\/\/.*|\/\*.*?(?:\*\/|$)|'[^']*'|"[^"]*"|`[^`]*`|(?:\b\.)?\w+)/;
const KEYWORDS = new Set(
  (
    'as break case class const continue default delete else export extends false for function if in let new null of ' +
    'override private readonly return super switch this throw true typeof undefined void while'
  ).split(' '),
);
