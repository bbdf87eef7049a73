import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { guaranteeTable } from '../../../workspace/exercises/guarantee-table.ts';
import { solutionOf } from '../../../workspace/exercises/solution.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { renderCodeReview } from '../browser/people/review.ts';
import type { RoomReport } from '../report.ts';
import { digestOfKey } from '../names.ts';
import { Room } from '../room.ts';
import type { ReviewedAttempt } from './code-review.ts';
import { reviewShownCode } from './review-shown-code.ts';

const quorum = findExercise('02');
const solution = solutionOf(quorum);
const RED = 'write-reaches-w';
const STORY = ` ✗ ${RED}\n\nalice said that the write of 'newer' was done, but only r1 had got it.`;

const ADA = { who: digestOfKey('k'), name: 'Ada' };

function roomWithAda(shown: RoomReport['shown']): Room {
  const room = new Room([quorum], { now: () => 0, workingMs: 0, exercise: quorum.id, taught: [] });
  const verdicts = Object.fromEntries(
    guaranteeTable(quorum).map(({ id }) => [id, id === RED ? 'violated' : 'holds'] as const),
  );
  room.take({
    key: 'k',
    name: 'Ada',
    needsHelp: true,
    exercise: quorum.id,
    verdicts,
    told: '',
    shown,
  });
  return room;
}

/** What the instructor gets after a click on Ada's Code. */
async function openCode(code: string, story = STORY, deadlineMs = 600_000) {
  const review = await reviewShownCode(roomWithAda({ code, story }), ADA.who, deadlineMs);
  const markup = renderCodeReview(ADA, review as ReviewedAttempt).text;
  return { markup, text: markup.replaceAll(/<[^>]*>/g, '').replaceAll(/\s+/g, ' ') };
}

test('the suspect comes first, and every other step that differs is listed', async () => {
  const { text } = await openCode(
    solution
      .replace('this.acks.clear();', '')
      .replaceAll('acks', 'confirmed')
      .replace('this.disk.flush();', 'void this.disk.flush();'),
  );
  expect(text).toMatch(
    /only r1 had got it.*Step 5: look here first.*no such line ?this\.acks\.clear.*Step 3 may have the bug.*Steps .* match the solution/,
  );
});

test('the code is never run, and stays text', async () => {
  const trace = join(makeTemporaryFolder(), 'was-run');
  const leaveTrace = `process.getBuiltinModule('fs').writeFileSync(${JSON.stringify(trace)}, '');`;
  const code = solution.replace('this.acks.clear();', `${leaveTrace} a <img> '<img>'; // <img>`);
  const { markup, text } = await openCode(`${leaveTrace}\n${code}`, `${RED}\n\n<img>. <img>`);
  expect(text).toMatch(/Step 5.*writeFileSync.*img.*The whole file/);
  expect(markup).not.toContain('<img');
  expect(existsSync(trace)).toBe(false);
});

test.for([
  { why: 'The brackets', code: solution.replace('this.acks.clear();', 'if (key) {') },
  { why: 'a structure of its own', code: 'export class Client {}' },
  { why: 'too long to compare', code: `${solution}${'x'.repeat(3_000)}` },
  { why: 'took too long', code: solution, deadlineMs: 0 },
])('without a comparison, the numbered file is open: $why', async ({ why, code, deadlineMs }) => {
  const { markup, text } = await openCode(`// first\n${code}`, STORY, deadlineMs);
  expect(text).toMatch(new RegExp(`${why}.* 1 // first 2 `));
  expect(markup).toMatch(/<details [^>]* open>/);
});

test("there is no code of somebody who doesn't show it, or isn't there", async () => {
  for (const who of [ADA.who, digestOfKey('other')])
    expect(await reviewShownCode(roomWithAda(undefined), who)).toEqual({ kind: 'not shown' });
});

test("an outage's repair is shown as that, and not with the verdicts of the last exercise", async () => {
  const room = roomWithAda({ outage: 'aws-dns', code: '// my repair', story: 'It is empty.' });
  const { text } = renderCodeReview(ADA, (await reviewShownCode(room, ADA.who)) as ReviewedAttempt);
  expect(text).toMatch(/The outage aws-dns.*It is empty\..*my repair/s);
  expect(text).not.toContain(RED);
});
