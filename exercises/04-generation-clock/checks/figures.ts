// `npm run catch 04` plays a drawn run with this function.
export { drawing } from '../generation-clock.test.ts';
