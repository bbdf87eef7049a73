import axe from 'axe-core';
import type { Frame, Page } from 'playwright-core';

/**
 * What axe-core finds in a page as it is now, one line for each element: all that's serious or critical, and headings
 * out of order. A frame inside the page needs a call of its own.
 */
export async function findBarriers(page: Page | Frame): Promise<readonly string[]> {
  // A script element would be refused by the page's content security policy.
  if (!(await page.evaluate("'axe' in window")))
    await page.evaluate(`${axe.source}; ${SKIP_MILD_RULES}`);
  const violations = await page.evaluate<axe.Result[]>(
    "axe.run({ iframes: false, resultTypes: ['violations'] }).then((it) => it.violations)",
  );
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
}

/** The rules whose findings don't count would take over a third of the time. Only `_audit` knows a rule's impact. */
const SKIP_MILD_RULES = `axe.configure({
  rules: axe._audit.rules
    .filter(({ id, impact }) => ['minor', 'moderate'].includes(impact) && id !== 'heading-order')
    .map(({ id }) => ({ id, enabled: false })),
})`;
