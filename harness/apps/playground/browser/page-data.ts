// What `playground-build.ts` has packed into the page.
import { element } from '../../../web/dom.ts';
import { fromColumns } from '../columns.ts';
import type { PageData } from './exercise.ts';

const { typesFile, guides, player, libraryAddress, ...columns } = JSON.parse(
  element('data').textContent,
) as PageData;

export const exercises = fromColumns(columns);
export { guides, libraryAddress, player, typesFile };
