// The advice for code that tries to wait, whether with `async`, a promise or a generator. It shows the pattern of
// docs/process.md, and ends a message.

/** Each line begins with a bar, because wrapping would remove a plain indent. */
const PATTERN = [
  "│ ask() { this.replies = new Map(); this.broadcast({ type: 'ask' }); }",
  '│ receive(reply, from) {',
  '│   this.replies.set(from, reply);',
  '│   if (this.replies.size === needed) this.goOn();',
  '│ }',
];

export const NO_WAITING = [
  "A handler can't wait. Keep the round in a field, send, and go on in receive, as docs/process.md explains.",
  ...PATTERN,
].join('\n');

/** Takes a message apart, because its sentences are wrapped or shortened, and its lines of code aren't. */
export function splitOffCode(message: string): { prose: string; code: readonly string[] } {
  if (!message.endsWith(PATTERN.join('\n'))) return { prose: message, code: [] };
  return { prose: message.split('\n').slice(0, -PATTERN.length).join('\n'), code: PATTERN };
}
