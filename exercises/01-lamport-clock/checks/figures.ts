// The game, `npm run catch 01`, loads this file. `drawing` plays a table that an attendee has drawn.
export { drawing } from '../lamport-clock.test.ts';
