/** Whether a click is the second half of a double click. The first half has made a move, so something else is there now. */
export function isSecondClick({ detail }: Pick<UIEvent, 'detail'>): boolean {
  return detail === 2;
}
