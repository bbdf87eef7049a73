/**
 * A reveal.js plugin that shows the list of a slide "Questions" one question at a time, so that the room doesn't read
 * ahead. The first comes with the slide, and each of the others is a fragment. It has to run after the Markdown plugin.
 */
export const OneQuestion = {
  id: 'one-question',
  init(): void {
    for (const list of document.querySelectorAll<HTMLOListElement>('.slides section > ol')) {
      if (list.parentElement?.querySelector('h2')?.textContent !== 'Questions') continue;
      list.classList.add('questions');
      list.querySelectorAll<HTMLLIElement>(':scope > li').forEach((question, i) => {
        // A browser doesn't count hidden items, and the agendas name questions by their numbers.
        question.value = list.start + i;
        question.classList.toggle('fragment', i > 0);
      });
    }
  },
};
