// Shortens the text of a timeline's row. Most long texts are SQL, so the cuts spare the parts of a statement that
// explain a failure: what it changes, and its end, which has its conditions, its locks and the number of the request.

/** Cuts a text to `letters`, with an ellipsis for each part that's left out. */
export function abridge(text: string, letters: number): string {
  if (text.length <= letters) return text;
  const write = text.search(WRITE);
  if (write < 0) return cutMiddle(text, letters, 1 / 3);
  if (write <= HEAD_LETTERS) return cutMiddle(text, letters, WRITE_SHARE);
  // The first letters stay, because they say what kind of statement it is, and on which connection.
  const left = letters - HEAD_LETTERS - 1;
  const rest = text.slice(Math.min(write, text.length - left));
  return `${text.slice(0, HEAD_LETTERS)}…${cutMiddle(rest, left, WRITE_SHARE)}`;
}

/** Cuts a text to `letters`, of which its beginning gets the fraction `headShare`, and its end the others. */
function cutMiddle(text: string, letters: number, headShare: number): string {
  if (text.length <= letters) return text;
  const head = Math.floor(letters * headShare);
  return `${text.slice(0, head)}…${text.slice(head + 1 - letters)}`;
}

/** The beginning of a clause that changes rows or a table. `FOR UPDATE` and `DO UPDATE` don't match. */
const WRITE =
  /\b(update\s+(only\s+)?\S+(\s+as)?(\s+\w+)?\s+set|(insert|merge)\s+into|delete\s+from|(create|alter|drop)\s+table)\b/i;
/** The part of the room that such a clause gets. */
const WRITE_SHARE = 3 / 4;
const HEAD_LETTERS = 10;
