import { type Exercise, numberOf } from '../../workspace/exercises/catalog.ts';

/** The command that rewrites the generated files and tables (see generated.ts), for one exercise or for all. */
export function fixCommand(only: Exercise | undefined): string {
  return `npm run verify ${only === undefined ? '' : `${numberOf(only)} `}-- --fix`;
}
