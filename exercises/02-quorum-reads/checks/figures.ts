// The entry point of `npm run catch 02`: `drawing` plays a table that an attendee has drawn in the game.
export { drawing } from '../quorum-reads.test.ts';
