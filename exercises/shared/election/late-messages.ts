// A server may hold a message back for a moment, as etcd's Raft does until its disk has flushed. The monitor judges whole
// steps, so this hands each late message to the step that it belongs to, as if that step had sent it.
import type { ProcessId, Trace } from '#harness';
import { stepsIn } from './steps.ts';
import { isWin } from './actions.ts';
import {
  type ElectionPost as Post,
  isElectionTimer,
  MAX_DELAY_MS,
  senderTerm,
} from './protocol.ts';
import type { ElectionStep } from './rules.ts';

/** The steps of one server, each with its late messages. */
export class StepsWithLateMessages {
  readonly #peers: readonly ProcessId[];
  readonly #newSteps: () => readonly ElectionStep[];
  /** The steps that haven't been taken yet. */
  readonly #steps: ElectionStep[] = [];
  /** Those of them that may still get a message. */
  #open: ElectionStep[] = [];
  /** When each running timer of at most `MAX_DELAY_MS` is due. */
  readonly #shortTimers = new Map<string, number>();

  constructor(trace: Trace, id: ProcessId, peers: readonly ProcessId[]) {
    this.#peers = peers;
    this.#newSteps = stepsIn(trace, [id]);
  }

  /** The time of the next timer that may send a late message. Undefined if no step is waiting for one. */
  nextChanceAt(): number | undefined {
    this.#read();
    const last = this.#open.at(-1);
    const dueAt = last && Math.min(...this.#shortTimers.values());
    return last && dueAt! <= last.trigger.at + MAX_DELAY_MS ? dueAt : undefined;
  }

  /** Returns the steps since the last call. They get no more messages. */
  take(): readonly ElectionStep[] {
    this.#read();
    this.#open = [];
    return this.#steps.splice(0);
  }

  #read(): void {
    for (const step of this.#newSteps()) {
      const { trigger, did } = step;
      if (trigger.kind === 'restart') this.#shortTimers.clear();
      const isLate = trigger.kind === 'timeout' && this.#shortTimers.delete(trigger.timer);
      if (this.#open.length > 0)
        this.#open = this.#open.filter((each) => trigger.at <= each.trigger.at + MAX_DELAY_MS);
      if (isLate) this.#handBack(step);
      for (const event of did) {
        if (event.kind === 'timer-set' && event.ms <= MAX_DELAY_MS && !isElectionTimer(event))
          this.#shortTimers.set(event.timer, event.at + event.ms);
        else if ('timer' in event) this.#shortTimers.delete(event.timer);
        if (event.kind !== 'crash') continue;
        // The crash has taken the messages that were held back, as if it had come in the middle of their steps.
        for (const each of this.#open.splice(0)) each.did.push(event);
        this.#shortTimers.clear();
      }
      this.#steps.push(step);
      if (!isLate && this.#shortTimers.size > 0 && this.#isOpen(step)) this.#open.push(step);
    }
  }

  /** Whether a step has sent nothing, or has begun a campaign or a lead without telling all peers. */
  #isOpen({ trigger, sent, did }: ElectionStep): boolean {
    if (sent.length === 0) return true;
    const isNews = isElectionTimer(trigger) || did.some(isWin);
    return isNews && this.#peers.some((id) => !sent.some(({ to }) => to === id));
  }

  /** Moves the messages of a short timer's step to the open steps, and with them what it did to the timer 'election'. */
  #handBack({ sent, did }: ElectionStep): void {
    for (const post of sent.splice(0)) {
      const owner = this.#ownerOf(post);
      (owner?.sent ?? sent).push(post);
      if (owner === undefined) continue;
      for (const event of did.filter(isElectionTimer))
        owner.did.push(...did.splice(did.indexOf(event), 1));
    }
    this.#open = this.#open.filter((each) => this.#isOpen(each));
  }

  /** The open step that a message belongs to: the request that it answers, or the timeout or the win that it announces. */
  #ownerOf({ to, message }: Post): ElectionStep | undefined {
    const untold = this.#open.filter(({ sent }) => !sent.some((each) => each.to === to));
    if (message.type.endsWith('Reply')) {
      const asked = untold.filter(
        ({ got }) => got?.from === to && `${got.message.type}Reply` === message.type,
      );
      if (message.nextTerm !== undefined)
        return asked.find(({ got }) => got?.message.nextTerm === message.nextTerm) ?? asked[0];
      const termsAhead = ({ got }: ElectionStep) => senderTerm(got!.message) - senderTerm(message);
      return (
        asked.find((each) => termsAhead(each) === 0) ?? asked.find((each) => termsAhead(each) < 0)
      );
    }
    if (message.type === 'RequestVote') {
      const ordered = untold.findLast(isToldToCampaign);
      if (ordered) return ordered;
    }
    if (message.type !== 'AppendEntries')
      return untold.find(({ trigger }) => isElectionTimer(trigger));
    return untold.find(
      ({ trigger, did }) =>
        did.some(isWin) || (trigger.kind === 'timeout' && !isElectionTimer(trigger)),
    );
  }
}

/** Whether a step has begun a campaign without a timeout: for a pre-vote, or because its leader hands over. */
function isToldToCampaign({ got, did }: ElectionStep): boolean {
  const { type, voteGranted } = got?.message ?? {};
  const isReason = type === 'TimeoutNow' || (type === 'PreVoteReply' && voteGranted === true);
  return isReason && did.some(isElectionTimer);
}
