// The game, `npm run catch 10`, loads this file. `drawing` plays a table that an attendee has drawn.
export { drawing } from '../write-ahead-log.test.ts';
