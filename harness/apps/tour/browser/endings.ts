// The two panels that end a game of "Break it", in which people play against code that lacks one rule of the algorithm.
// After a win, `brokenPanel` reveals the missing rule. Once the same moves have been replayed with the rule put back,
// `savedPanel` explains the difference. game-views.ts puts either one beside the board.
import type { RuleLine } from '../../../teaching/attempt/load-tour.ts';
import { type Html, html } from '../../../web/html.ts';
import { choice } from '../../../web/choice.ts';
import type { TourHost } from './host.ts';
import { type BreakableRule, unbrokenRules } from './rules.ts';

/** Shows the missing rule, with its lines of code if the page has them. The caller handles the button `restore`. */
export function brokenPanel(host: TourHost, rule: BreakableRule): Html {
  const { lines = [] } = rule;
  return html`<h2>${headingFor(lines)}</h2>
    ${lines.length > 0 ? html`<div class="rule-code">${lines.map(codeLine)}</div>` : ''}
    <p class="${lines.length > 0 ? '' : 'rule-words'}">${rule.rule}</p>
    ${rule.isPuzzle ? html`<p>How to write that is this exercise's puzzle, so we don't show the code.</p>` : ''}
    <button type="button" class="button primary" name="restore">Put the rule back</button>
    <p>Watch the same moves fail with the rule in place.</p>
    ${nextChoices(host, rule)}`;
}

/** The `sentences` say what a process does with the rule, and what it did without. */
export function savedPanel(
  host: TourHost,
  rule: BreakableRule,
  sentences: readonly string[],
): Html {
  return html`<h2>What the rule changes</h2>
    ${sentences.map((sentence) => html`<p class="rule-words">${sentence}</p>`)}
    ${nextChoices(host, rule)}`;
}

function headingFor(lines: readonly RuleLine[]): string {
  const count = (change: RuleLine['change']) => lines.filter((it) => it.change === change).length;
  if (lines.length === 0) return 'This rule was missing';
  if (count('removed') > 0) return 'This change repairs it';
  return count('added') > 1 ? 'These lines were missing' : 'This line was missing';
}

function codeLine({ change, text }: RuleLine): Html {
  const code = html`<code style="--indent: ${Math.max(0, text.search(/\S/))}ch"
    >${text.trim()}</code
  >`;
  if (change === 'none') return html`<span>${code}</span>`;
  return change === 'added' ? html`<ins>${code}</ins>` : html`<del>${code}</del>`;
}

/** Leads to the next rule and to the code. Once all rules are broken, "Catch the bugs" is an optional last round. */
function nextChoices(host: TourHost, { slug, step }: BreakableRule): Html {
  const next = unbrokenRules(host).find((rule) => rule.slug !== slug);
  const build = host.buildAddress?.(step);
  const task = step === undefined ? '' : ` It's step ${step} of the exercise.`;
  const where = build ? 'Open the editor.' : `Run “npm start ${host.number}” in your terminal.`;
  const ways = [
    next ? choice(host.gameAddress(next.slug), 'Break the next rule', next.flaw) : '',
    choice(build, 'Write this rule yourself', where + task),
    !next && host.catchAddress
      ? choice(host.catchAddress, 'One more round: catch the bugs', CATCH)
      : '',
  ];
  return html`<ul class="choices">
    ${ways}
  </ul>`;
}

const CATCH = 'Each of these programs has a bug. Build a run in which it shows.';
