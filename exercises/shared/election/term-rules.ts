// The monitor's rules about terms: a server never goes back, joins each higher term, and leaves none without a reason.
import type { TraceEvent } from '#harness';
import { when } from '../wording.ts';
import { type ElectionPost as Post, senderTerm } from './protocol.ts';
import { ElectionRules } from './rules.ts';

export class TermRules extends ElectionRules {
  /** The last message that the server had to ignore. It may explain a wrong term. */
  lastIgnored: Post | undefined;
  #lastSent: Post | undefined;

  /** Judges the term of a message that the server sent while it handled `got`. After a restart, its term is unsure. */
  checkSent(sent: Post, got: Post | undefined, isTermUnsure: boolean): void {
    const term = senderTerm(sent.message);
    const asked = got ? senderTerm(got.message) : 0;
    const said = this.#lastSent;
    if (said && term < senderTerm(said.message)) {
      const why = `It had already sent a message of term ${senderTerm(said.message)}.${this.diskHint(said)}`;
      this.report('terms', `went back to term ${term}. ${why}`, said, sent);
    }
    if (term < (isTermUnsure ? asked : this.server.term))
      this.reportNotJoined(`sent a message of term ${term}`, sent);
    if (term > this.server.term && !isTermUnsure) {
      const ignored = this.lastIgnored;
      const why = ignored
        ? ` ${ignored.from}'s ${ignored.message.type} had arrived${when(ignored)}, which should have changed nothing.`
        : '';
      const what = `left term ${this.server.term} for term ${term}, although its timer 'election' hadn't run out.`;
      this.report('waiting', what + why, ignored, sent);
    }
    this.#lastSent = sent;
  }

  /** The server has heard of a higher term, and `did` something that shows that it's still in a lower one. */
  reportNotJoined(did: string, shownBy: TraceEvent): void {
    this.report('joining', `had heard of term ${this.server.term}, and still ${did}.`, shownBy);
  }

  /** A campaign has to begin a term in which the server has never sent anything. */
  checkIsNew(request: Post): void {
    const term = senderTerm(request.message);
    const said = this.#lastSent;
    if (said && term <= senderTerm(said.message)) {
      const why = `although it had been in term ${senderTerm(said.message)} before.${this.diskHint(said)}`;
      this.report('terms', `started term ${term}, ${why}`, said, request);
    }
  }
}
