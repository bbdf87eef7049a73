// Fills the box next to the editor that says what to write now: the brief's item for the current step, or else the next
// `todo` in code without steps.
import { element, fill } from '../../../web/dom.ts';
import { Html, html } from '../../../web/html.ts';
import type { TodoStep } from './exercise.ts';

/** Says where to go on in code without steps: at its first `todo`, if there's one left. */
export function showTodo(todo: TodoStep | undefined, isFirst: boolean): void {
  const lead = isFirst ? 'Begin with' : 'Still to write:';
  fillTask(todo ? html`<b>${lead} <code>${todo.number}</code></b> (${todo.what}).` : '');
}

/** Puts what the brief says about a step next to the editor. Without a step, or if the brief has no such item, it's empty. */
export function showTask(number: string | undefined): void {
  const item = itemOfStep(number)?.innerHTML;
  fillTask(item === undefined ? '' : html`<b>Step ${number ?? ''}.</b> ${new Html(item)}`);
}

/** A long task scrolls, so the keyboard has to reach it. An empty one is no stop for Tab. */
function fillTask(task: Html | ''): void {
  fill('task', task);
  element('task').tabIndex = task === '' ? -1 : 0;
}

/** A step's item in the numbered lists of "Your task". */
export function itemOfStep(number: string | undefined): Element | undefined {
  const lists = element('brief').querySelectorAll<HTMLOListElement>('[data-part="Your task"] > ol');
  return [...lists].flatMap(
    ({ children, start }) => children[Number.parseInt(number ?? '') - start] ?? [],
  )[0];
}
