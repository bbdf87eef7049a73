// The game, `npm run catch 12`, loads this file. `drawing` plays a table that an attendee has drawn.
export { drawing } from '../idempotent-receiver.test.ts';
