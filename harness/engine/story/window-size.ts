/** The room for a story, in characters. Text that scrolls has infinite rows. */
export interface WindowSize {
  readonly rows: number;
  readonly columns: number;
}
