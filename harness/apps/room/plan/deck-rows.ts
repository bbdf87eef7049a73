// Shares out the decks among the rows of an agenda. Each row about a deck begins at one of its slides, and ends where a
// later row takes over.
import { anchorOf } from '../../../engine/text/anchor.ts';
import { readHeading } from '../../slides/deck.ts';
import type { AgendaRow } from './agenda.ts';
import { type DeckStop, draftFinish, draftTopic, GAME_LINE, SLIDES_LINE } from './deck-stops.ts';
import { isWriting } from './draft.ts';
import { BETWEEN_DECK, type TeachingTopic } from './material.ts';
import { plainWordsOf, readLeadingNumber } from './row-words.ts';
import { stripMarkdown } from './sections.ts';

/** The slides that a row asks for: from the index `start`, and at most up to `limit`, which isn't included. */
interface Claim {
  readonly row: AgendaRow;
  readonly kind: 'welcome' | 'exercise' | 'finish' | 'discuss' | 'link' | 'scenes' | 'closing';
  readonly topic: TeachingTopic;
  readonly start: number;
  readonly limit: number;
}

const DECK_LINK = /\]\([./]*slides[\\/]([^#)]+)\.md(?:#([^)]+))?\)/;
/** `finish 02` or `discuss 02`, also as `discussing 02`, `discussion of 02` or `discussion: 02`. */
const VERB_AND_OBJECT = /^(finish|discuss)(?:ing|ion(?: of| on| about)?)?:? ([^,:]+)/;
const STOP_BEFORE = /\bstop before \[.*?\]\([^#)]*#([^)]+)\)/i;
/** `question 2`, `questions 1, 2 and 4`, or `no questions`. */
const NAMED_QUESTIONS = /\bno questions?\b|\bquestions? \d+(?:(?:,? and |, ?| & )\d+)*/i;
export const NAMED_GAME = /\bbreak it\b/i;

/** The stops of each row that's about an exercise or a deck. */
export function draftDeckRows(
  rows: readonly AgendaRow[],
  topics: readonly TeachingTopic[],
): ReadonlyMap<AgendaRow, readonly DeckStop[]> {
  const claims: Claim[] = [];
  for (const row of rows) {
    const claim = claimExercise(row, topics, claims) ?? claimSlides(row, topics);
    if (claim) claims.push(claim);
  }
  return new Map(
    claims.map((claim, i) => {
      const stops = draftClaim(claim, claims.slice(i + 1));
      const chapter = stripMarkdown(claim.row.what).replace(/(?<=^\w+ \d+)[:,] .*/, '');
      return [
        claim.row,
        isResumed(claim, claims, rows) ? stops.map((stop) => ({ ...stop, chapter })) : stops,
      ];
    }),
  );
}

/** Whether a row returns to its deck after something else, such as a break. Then it's a chapter of its own. */
function isResumed(claim: Claim, claims: readonly Claim[], rows: readonly AgendaRow[]): boolean {
  if (['welcome', 'exercise', 'closing'].includes(claim.kind)) return false;
  const own = claims.filter(({ topic }) => topic === claim.topic).map(({ row }) => row);
  return rows
    .slice(rows.indexOf(own[0]!), rows.indexOf(claim.row))
    .some((row) => !own.includes(row));
}

/** The numbers of the questions that a row asks for, or undefined if it leaves that to the deck. */
export function readNamedQuestions(words: string): readonly number[] | undefined {
  const [named] = NAMED_QUESTIONS.exec(words) ?? [];
  return named === undefined ? undefined : (named.match(/\d+/g) ?? []).map(Number);
}

/** The first topic whose exercise has a number, such as `02` or `2`. */
export function findTopic(
  number: string | undefined,
  topics: readonly TeachingTopic[],
): TeachingTopic | undefined {
  return topics.find(({ exercise }) => Number.parseInt(exercise?.id ?? '') === Number(number));
}

/** The index of the slide with which the closing begins, in the deck for arrivals, breaks and the closing. */
function findClosing({ slides }: TeachingTopic): number {
  return slides.findIndex((slide) => readHeading(slide) === 'Break') + 1;
}

/** Reads an exercise's own row, `Finish 02` or `Discuss 02`. */
function claimExercise(
  row: AgendaRow,
  topics: readonly TeachingTopic[],
  earlier: readonly Claim[],
): Claim | undefined {
  const words = plainWordsOf(row.what).toLowerCase();
  const [, verb, object = ''] = VERB_AND_OBJECT.exec(words) ?? [];
  const number = readLeadingNumber(object);
  // Two exercises may share a number, and then the one that was taught last is meant.
  const taught = earlier.map((each) => each.topic).toReversed();
  // `Discuss 12 in pairs` has an exercise's number, but `Discuss 3 outages` hasn't.
  const isNamed =
    number?.isCertain ||
    /^\d+ (?:and|in|with|together|again)\b|^\d+ [^a-z]|^\d\d (?:no )?question/.test(object);
  const topic = isNamed
    ? findTopic(number?.digits, [...taught, ...topics])
    : topics.find(({ exercise }) => exercise && exercise.id === row.exercise);
  if (topic === undefined) return undefined;
  const { title, answers, questions } = topic.parts;
  const kinds = earlier.filter((each) => each.topic === topic).map(({ kind }) => kind);
  if (isNamed && verb === 'discuss') {
    const start = kinds.at(-1) === 'finish' ? answers : questions;
    return { row, topic, kind: 'discuss', start, limit: Infinity };
  }
  if (isNamed || kinds.includes('exercise')) {
    const limit = kinds.includes('discuss') ? answers : questions;
    return { row, topic, kind: 'finish', start: answers, limit };
  }
  return { row, topic, kind: 'exercise', start: Math.min(title, questions - 1), limit: questions };
}

/** Reads a link to a deck, `Welcome` or `Closing`. */
function claimSlides(row: AgendaRow, topics: readonly TeachingTopic[]): Claim | undefined {
  const words = plainWordsOf(row.what);
  const [, linked, anchor] = DECK_LINK.exec(row.what.replace(STOP_BEFORE, '')) ?? [];
  if (/^Welcome\b/i.test(words) && anchor === undefined) {
    const topic = topics.find(({ parts, isInCourse }) => isInCourse && parts.title > 0);
    if (topic) return { row, topic, kind: 'welcome', start: 0, limit: topic.parts.title };
  }
  const isClosing = /^Closing\b/i.test(words) || row.what.includes('#close-the-day)');
  const topic = topics.find(({ name }) => name === (linked ?? (isClosing && BETWEEN_DECK)));
  if (topic === undefined) return undefined;
  const start = findSlide(topic, anchor);
  if (topic.name === BETWEEN_DECK)
    return { row, topic, kind: 'closing', start: start ?? findClosing(topic), limit: Infinity };
  if (topic.exercise === undefined)
    return { row, topic, kind: 'link', start: start ?? 0, limit: Infinity };
  if (start === undefined) return { row, topic, kind: 'scenes', start: 0, limit: Infinity };
  const { writing } = topic.parts;
  return { row, topic, kind: 'link', start, limit: start < writing ? writing : Infinity };
}

function draftClaim(claim: Claim, later: readonly Claim[]): readonly DeckStop[] {
  const { row, kind, topic, start } = claim;
  const all = draftTopic(topic);
  const end = findEnd(claim, later);
  const stops = all.filter(({ slide }) => slide >= start && slide < end);
  const words = stripMarkdown(row.what);
  switch (kind) {
    case 'exercise':
      return stops;
    case 'finish':
      return [...all.filter(isWriting).slice(-1).map(draftFinish), ...stops];
    case 'discuss':
      return keepNamed(stops, words);
    case 'welcome':
    case 'closing':
      return stops.map((stop) => ({ ...stop, chapter: words.replace(/[:,] .*/, '') }));
    case 'link':
      return keepNamed(stops, words).map((stop) =>
        stop.line === SLIDES_LINE ? { ...stop, line: words } : stop,
      );
    case 'scenes':
      return all.filter(({ slide }) => topic.slides[slide]?.text.includes('<space-time-story'));
    default:
      return kind satisfies never;
  }
}

/** The index of the first slide that a row doesn't show. */
function findEnd({ row, kind, topic, start, limit }: Claim, later: readonly Claim[]): number {
  // Finish needs no slide of its own, whereas an exercise's row mustn't end before people have written.
  const lastNeeded = kind === 'exercise' ? topic.parts.writing : start;
  const takeOvers = later
    .filter((each) => each.topic === topic && kind !== 'closing')
    .map((each) => each.start)
    .filter((each) => (kind === 'finish' ? each >= start : each > lastNeeded));
  return Math.min(limit, findSlide(topic, STOP_BEFORE.exec(row.what)?.[1]) ?? limit, ...takeOvers);
}

/** A row that names its questions has only those, and the game only if it names that too. */
function keepNamed(stops: readonly DeckStop[], words: string): readonly DeckStop[] {
  const numbers = readNamedQuestions(words);
  if (numbers === undefined) return stops;
  return stops
    .filter(({ line }) => line !== GAME_LINE || NAMED_GAME.test(words))
    .filter(({ questionNumber }) => !questionNumber || numbers.includes(questionNumber));
}

function findSlide({ slides }: TeachingTopic, anchor: string | undefined): number | undefined {
  const index = slides.findIndex((slide) => anchorOf(readHeading(slide)) === anchor);
  return index < 0 ? undefined : index;
}
