// The game (`npm run catch 14`) imports `drawing` from this file, to play a table that a player has drawn.
export { drawing } from '../linearizable-reads.test.ts';
