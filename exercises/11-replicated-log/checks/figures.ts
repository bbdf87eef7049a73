// The game (`npm run catch 11`) imports `drawing` from this file, to play a table that a player has drawn.
export { drawing } from '../replicated-log.test.ts';
