import { Process } from '#harness';

export type Message = { readonly type: 'price'; readonly version: number };

export class Shop extends Process<Message> {
  private newest = 0;

  /** TODO 1: a price arrived. */
  receive({ version }: Message): void {
    // Step 1: show this price, unless you've shown a newer one
    if (version <= this.newest) return;
    this.newest = version;
    this.note(`shows version ${version}`, { version });
  }
}
