// Turns a deck into stops. Most slides are one stop, but each question is its own, the exercise's slide comes with the
// tests and the clock, and "Break it" with its game.
import { type Exercise, tourFile } from '../../../workspace/exercises/catalog.ts';
import { hasLab } from '../../../workspace/exercises/lab-file.ts';
import { formatAddress } from '../../playground/address.ts';
import { isWritingSlide, readHeading, type Slide, spanOf, withoutSpan } from '../../slides/deck.ts';
import { nameAgenda } from './agenda.ts';
import { type DraftStop, makeIdCounter } from './draft.ts';
import type { TeachingTopic } from './material.ts';
import { joinParagraphs, readTeachingNotes, stripMarkdown } from './sections.ts';
import type { Projection } from './stop.ts';
import { isMistakeSlide, isQuestionsSlide } from './writing-time.ts';

export interface DeckStop extends DraftStop {
  /** The index of the slide that it belongs to. */
  readonly slide: number;
  /** The number by which an agenda names its question. A slide's list needn't begin with 1. */
  readonly questionNumber?: number;
}

/** The line of an ordinary slide, until it's known which neighbours share it, as in `Slides 1–5`. */
export const SLIDES_LINE = 'Slides';
export const GAME_LINE = 'Play Break it';

/** The sentence of a slide's notes that belongs to the stop "Run the tests". */
const RUN_THE_TESTS = /Run the tests (?:once )?together.*?\.(?: +|$)/m;
/** The beginning of an answer in the notes: `**2** (3 min):`. */
const ANSWER = /^\*\*(\d+)\*\*(?: \((\d+) min\w*\))?:? */;

/** All stops of a topic, in order. An exercise has its clock even if no slide asks people to write. */
export function draftTopic(topic: TeachingTopic): readonly DeckStop[] {
  const { slides, exercise, parts } = topic;
  const stops = slides.flatMap((slide, i) => {
    const stop = draftSlide(topic, slide, i);
    if (isQuestionsSlide(slide)) return draftQuestions(stop, slide);
    if (exercise === undefined) return [stop];
    if (isWritingSlide(slide)) return draftWriting(stop, exercise);
    return readHeading(slide) === 'Break it' ? draftGame(stop, topic) : [stop];
  });
  if (exercise && !slides.some(isWritingSlide)) {
    const at = stops.filter(({ slide }) => slide < parts.writing).length;
    stops.splice(at, 0, ...draftWriting(draftTask(topic, exercise), exercise));
  }
  const makeUnique = makeIdCounter();
  return addDemonstration(stops, topic).map((stop) => ({ ...stop, id: makeUnique(stop.id) }));
}

/** More time for an exercise, at the slide of its last round of writing. */
export function draftFinish(writing: DeckStop): DeckStop {
  return {
    ...writing,
    id: `${writing.exercise}/finish`,
    line: 'Finish',
    clock: 'finish',
    minutes: undefined,
    notes: 'Let people finish their code now, because the answers come next.',
  };
}

function draftSlide(topic: TeachingTopic, slide: Slide, i: number): DeckStop {
  const heading = stripMarkdown(readHeading(slide)).replace(/: write for .*/, '');
  const span = spanOf(slide);
  const end = span?.to ?? spanOf(topic.slides[i + 1])?.from;
  return {
    id: `${topic.name}#${nameAgenda(heading)}`,
    chapter: topic.title,
    line: isMistakeSlide(slide) ? 'A mistake' : SLIDES_LINE,
    action: heading ? `Slide ${i + 1}: ${heading}` : `Slide ${i + 1}`,
    shown: { kind: 'slide', deck: topic.name, slide: i },
    exercise: topic.exercise?.id,
    minutes: span && end !== undefined ? Math.max(0, end - span.from) : undefined,
    notes: withoutSpan(slide),
    slide: i,
    deckMinute: span?.from,
  };
}

/** Stands in for a missing slide "Exercise NN". It counts to the slide before it, which is -1 without a deck. */
function draftTask({ title, parts }: TeachingTopic, { id, question }: Exercise): DeckStop {
  return {
    id: `${id}/task`,
    chapter: title,
    line: 'Write',
    action: `Exercise ${title}`,
    shown: { kind: 'heading', text: title },
    exercise: id,
    minutes: undefined,
    notes: question,
    slide: parts.writing - 1,
  };
}

/** The task while the instructor explains it, and then the same with the clock. */
function draftWriting(task: DeckStop, { id }: Exercise): readonly DeckStop[] {
  const notes = joinParagraphs(task.notes, readTeachingNotes(id, /^if-time-is-short$/));
  return [
    { ...task, line: 'Write', minutes: 0 },
    { ...task, line: 'Write', id: `${id}/write`, clock: 'write', notes },
  ];
}

function draftGame(stop: DeckStop, topic: TeachingTopic): readonly DeckStop[] {
  const { exercise, isInCourse, isHandedOut } = topic;
  const slide = { ...stop, line: GAME_LINE };
  if (!exercise || !isInCourse || !tourFile(exercise)) return [slide];
  const limit = isHandedOut
    ? 'With a hand-out, people can only watch the game, because playing it runs the solution.'
    : '';
  return [
    { ...slide, minutes: 0 },
    {
      ...slide,
      id: `${exercise.id}/game`,
      action: 'Show the game',
      shown: projectStage(exercise, 'break'),
      clock: 'game',
      notes: joinParagraphs(stop.notes, limit),
    },
  ];
}

/** A stop for each item of the slide's numbered list, with its answer as the notes. */
function draftQuestions(stop: DeckStop, { text }: Slide): readonly DeckStop[] {
  const items = [...text.matchAll(/^(\d+)\. (.+(?:\n +\S.*)*)/gm)];
  const { shown } = stop;
  if (items.length === 0 || shown.kind !== 'slide') return [{ ...stop, line: 'Questions' }];
  const paragraphs = stop.notes.split(/^(?=\*\*\d+\*\*)/m);
  const advice = paragraphs.find((each) => !ANSWER.test(each));
  return items.map(([, , question = ''], i) => {
    const number = Number(items[0]?.[1]) + i;
    const answer = paragraphs.find((each) => each.startsWith(`**${number}**`)) ?? '';
    const [, , minutes] = ANSWER.exec(answer) ?? [];
    const share = stop.minutes && Math.floor(stop.minutes / items.length);
    return {
      ...stop,
      id: `${stop.id}/question-${number}`,
      line: `Question ${number}`,
      action: `Question ${number}`,
      shown: { ...shown, question: i + 1 },
      minutes: minutes === undefined ? share : Number(minutes),
      notes: joinParagraphs(
        `**${question.trim()}**`,
        i === 0 ? advice : '',
        answer.replace(ANSWER, ''),
      ),
      questionNumber: number,
    };
  });
}

/** Before the task, shows the page on which people will begin. That takes a minute from a longer slide before it. */
function addDemonstration(stops: readonly DeckStop[], topic: TeachingTopic): readonly DeckStop[] {
  const { exercise, isInCourse, slides } = topic;
  const at = stops.findIndex(({ clock }) => clock === 'write') - 1;
  const [before, task, clock] = [stops[at - 1], stops[at], stops[at + 1]];
  if (!exercise || !isInCourse || !task) return stops;
  const isLab = hasLab(exercise) && slides[task.slide]?.text.includes('**Lab**');
  const { stage, action, notes } = isLab ? LAB_DEMONSTRATION : BUILD_DEMONSTRATION;
  const said = RUN_THE_TESTS.exec(joinParagraphs(before?.notes, task.notes))?.[0];
  const minutes = (before?.minutes ?? 0) > 1 ? 1 : 0;
  const demonstration: DeckStop = {
    ...task,
    id: `${exercise.id}/${stage}`,
    line: action,
    action,
    shown: projectStage(exercise, stage),
    minutes,
    notes: joinParagraphs(said, notes),
  };
  const shortened = stops.map((stop) => {
    if (![before, task, clock].includes(stop)) return stop;
    const left = stop === before && stop.minutes ? stop.minutes - minutes : stop.minutes;
    return { ...stop, minutes: left, notes: stop.notes.replace(RUN_THE_TESTS, '').trim() };
  });
  return shortened.toSpliced(at, 0, demonstration);
}

const BUILD_DEMONSTRATION = {
  stage: 'build',
  action: 'Run the tests',
  notes: 'With the mouse on the projector, show the first step and the results of the empty stub.',
} as const;

const LAB_DEMONSTRATION = {
  stage: 'lab',
  action: 'Show the lab',
  notes: "With the mouse on the projector, show the lab's first question, but don't answer it.",
} as const;

export function projectStage({ id }: Exercise, stage: 'build' | 'break' | 'lab'): Projection {
  return { kind: 'page', path: `/playground.html${formatAddress(id, stage)}` };
}
