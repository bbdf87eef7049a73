// What `playground-build.ts` has packed into the page.
import { embeddedJson } from '../../../web/dom.ts';
import { fromColumns } from '../columns.ts';
import type { PageData } from './exercise.ts';

const { typesFile, guides, player, libraryAddress, ...columns } = embeddedJson<PageData>('data');

export const exercises = fromColumns(columns);
export { guides, libraryAddress, player, typesFile };
