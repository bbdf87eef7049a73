// The game, `npm run catch 09`, loads this file. `drawing` plays a table that an attendee has drawn.
export { drawing } from '../lease-fencing.test.ts';
