// The entry point of `npm run catch 08`: `drawing` plays a table that an attendee has drawn in the game.
export { drawing } from './protocol.ts';
