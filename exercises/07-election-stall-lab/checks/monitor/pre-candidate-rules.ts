// The monitor's rules for a server that asks for pre-votes: it starts a term as soon as a majority says yes, and not before.
// `report` takes the name of the broken rule, a sentence that follows the server's name, and the events that show it.
import { list, type ProcessId, type TraceEvent } from '#harness';
import { newsFor, when } from '../../../shared/wording.ts';
import type { ElectionPost as Post } from '../../../shared/election/protocol.ts';
import { ElectionRules } from '../../../shared/election/rules.ts';

export class PreCandidateRules extends ElectionRules {
  /**
   * The server's last round of PreVotes: where it began in the trace, how many rounds in a row that makes, and the peers
   * whose yes the server has to count.
   */
  #round = { index: 0, nth: 0, yeses: new Set<ProcessId>() };
  /**
   * The peers that have said yes about the next term since the server last heard a leader or restarted. The server may
   * count these, even if they answered an earlier round.
   */
  readonly #unexpiredVoters = new Set<ProcessId>();
  /** Every yes that has ever arrived, to explain a wrong count. */
  readonly #yeses: Post[] = [];

  /** The peers that have said yes since the server last asked. */
  get preVoters(): readonly ProcessId[] {
    return [...this.#round.yeses];
  }

  /** Records that the server asks for pre-votes. Returns how many rounds in a row came before. */
  beginRound({ index }: TraceEvent): number {
    const before = this.server.role === 'pre-candidate' ? this.#round.nth : 0;
    this.#round = { index, nth: before + 1, yeses: new Set() };
    return before;
  }

  /** The yeses so far no longer count. */
  expireYeses(): void {
    this.#unexpiredVoters.clear();
  }

  recordReply(got: Post): void {
    const { nextTerm, voteGranted } = got.message;
    if (voteGranted) this.#yeses.push(got);
    if (nextTerm !== this.server.term + 1) return;
    if (voteGranted) this.#unexpiredVoters.add(got.from);
    if (this.server.role !== 'pre-candidate') return;
    // A voter may have heard its leader again, so a no may take back its yes.
    if (!voteGranted) this.#round.yeses.delete(got.from);
    // A yes that was queued when this round began may have been counted for the round before.
    else if (got.index > this.#round.index) this.#round.yeses.add(got.from);
  }

  /** For a request that no leader has ordered: it mustn't claim to be a transfer of leadership. */
  checkClaimsNoTransfer(request: Post): void {
    const { term, isTransfer } = request.message;
    if (isTransfer) {
      const what = `claimed that the leader had told it to take over in term ${term}, but no leader did.`;
      this.report('waiting', what, request);
    }
  }

  /** A server that starts a term with this request needs a majority of pre-votes, and must still be asking for them. */
  checkMayCampaign(request: Post): void {
    const { term } = request.message;
    const beat =
      this.server.heartbeat?.message.term === this.server.term ? this.server.heartbeat : undefined;
    const heard = beat && `it heard its leader again${when(beat)}`;
    const unexpiredVoters = [...this.#unexpiredVoters];
    if (!this.server.isMajority(unexpiredVoters.length)) {
      const who = `${unexpiredVoters.length === 0 ? 'none' : `only ${list(unexpiredVoters)}`} of its ${this.peers.length} peers`;
      const old = this.#yeses.findLast(
        ({ from, message, index }) =>
          !unexpiredVoters.includes(from) && (message.nextTerm === term || index === request.cause),
      );
      const why = old
        ? ` ${old.from}'s yes about term ${old.message.nextTerm}${when(old)} no longer counts.`
        : '';
      const what = `started term ${term}, although ${who} had said yes about that term${heard ? ` since ${heard}` : ''}.`;
      this.report('terms', what + why, old, beat, request);
    }
    if (this.server.role === 'pre-candidate') return;
    const why = `They answer a question from before ${heard ?? `it became a ${this.server.role}`}`;
    this.report(
      'waiting',
      `started term ${term} because of late pre-votes. ${why}.`,
      beat,
      request,
    );
  }

  /** A server that's still asking after this message must lack a majority. */
  checkLacksMajority(got: Post): void {
    const { preVoters } = this;
    if (!this.server.isMajority(preVoters.length)) return;
    const others = this.trace.events
      .slice(this.#round.index + 1, got.index)
      .filter((event) => event.kind !== 'deliver' || !(event as Post).message.voteGranted);
    const news = newsFor(this.server.id, others);
    const meanwhile = news.length === 0 ? '' : ` After it had asked, ${list(news)}.`;
    const why = `although ${list(preVoters)} had said yes. With itself, that's ${preVoters.length + 1} of ${this.peers.length + 1}`;
    this.report('leading', `didn't start term ${this.server.term + 1}, ${why}.${meanwhile}`, got);
  }
}
