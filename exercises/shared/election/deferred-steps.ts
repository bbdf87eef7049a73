// A server may leave its reaction to a short timer (docs/process.md), but the monitor judges whole steps: a cause, with all
// that came of it. So this puts such steps together again. A message that was held back goes to the step that has decided
// on it, and a delivery that was queued moves to the moment at which the server has dealt with it.
import { GRACE_MS, type ProcessId, type Trace, type TraceEvent } from '#harness';
import { stepsIn } from './steps.ts';
import { isWin, serverActionsIn } from './actions.ts';
import { type EarlyWork, findEarlyWork } from './early-work.ts';
import {
  type ElectionPost as Post,
  grantsVote,
  isElectionTimer,
  isReply,
  isRequestForVote,
  senderTerm,
} from './protocol.ts';
import type { ElectionStep } from './rules.ts';

/** The steps of one server, each with what it has left to a short timer, in the order in which they were decided. */
export class DeferredSteps {
  readonly #peers: readonly ProcessId[];
  readonly #newSteps: () => readonly ElectionStep[];
  /** The steps that haven't been taken yet, in the order of their triggers. */
  readonly #steps: ElectionStep[] = [];
  /** Those of them to which a short timer may still add something. */
  #open: ElectionStep[] = [];
  /** When each running short timer is due. */
  readonly #shortTimers = new Map<string, number>();
  /** By the index of a delivery that may have been queued: the timeout or call by which the server had dealt with it, or the crash that came first. */
  readonly #handledIn = new Map<number, TraceEvent>();
  /** The timeouts and calls at which the server emptied its queue before it did anything else. */
  readonly #afterQueue = new Set<TraceEvent>();
  /** The highest term in which the server has sent anything. */
  #shownTerm = 0;

  constructor(trace: Trace, id: ProcessId, peers: readonly ProcessId[]) {
    this.#peers = peers;
    this.#newSteps = stepsIn(trace, [id]);
  }

  /** The last event in which the server may have dealt with a step's trigger. That's the trigger itself, unless it was queued. */
  handledIn(trigger: TraceEvent): TraceEvent {
    return this.#handledIn.get(trigger.index) ?? trigger;
  }

  /**
   * The time of the next timer that may add something to a step. Undefined if no step is waiting for one.
   *
   * @param lastMs of the steps after this time, only campaigns count. Otherwise a server that's always busy would never be done
   */
  nextChanceAt(lastMs = Infinity): number | undefined {
    this.#read();
    const last = this.#open.findLast(
      ({ trigger }) => trigger.at <= lastMs || isElectionTimer(trigger),
    );
    const dueAt = last && Math.min(...this.#shortTimers.values());
    return last && dueAt! <= last.trigger.at + GRACE_MS ? dueAt : undefined;
  }

  /** Returns the steps since the last call. Nothing more is added to them. */
  take(): readonly ElectionStep[] {
    const dueAt = this.nextChanceAt() ?? Infinity;
    for (const step of this.#open.splice(0))
      if (dueAt <= step.trigger.at + GRACE_MS) step.isUnclear = true;
    const steps = this.#steps.splice(0);
    return this.#handledIn.size === 0 ? steps : this.#inOrderOfDecisions(steps);
  }

  #read(): void {
    for (const step of this.#newSteps()) {
      const { trigger } = step;
      if (trigger.kind === 'restart') this.#shortTimers.clear();
      const isLate = trigger.kind === 'timeout' && this.#shortTimers.delete(trigger.timer);
      if (this.#open.length > 0)
        this.#open = this.#open.filter((each) => trigger.at <= each.trigger.at + GRACE_MS);
      const early = isLate ? undefined : this.#earlyWorkIn(step);
      for (const { message } of step.sent)
        this.#shownTerm = Math.max(this.#shownTerm, senderTerm(message));
      this.#followTimers(step);
      if (isLate) this.#handBack(step);
      if (early) this.#handBackEarly(step, early);
      const crash = step.did.find(({ kind }) => kind === 'crash');
      if (crash) {
        // The crash has taken the work that was left, as if it had come in the middle of those steps.
        for (const { got } of this.#open.filter(mayBeQueued))
          this.#handledIn.set(got!.index, crash);
        for (const each of this.#open.splice(0)) each.did.push(crash);
        this.#shortTimers.clear();
      }
      if (isLate || early) this.#open = this.#open.filter((each) => this.#isOpen(each));
      if (early && !crash && isObsoleteTimeout(step, early)) continue;
      this.#steps.push(step);
      if (!isLate && this.#shortTimers.size > 0 && this.#isOpen(step)) this.#open.push(step);
    }
  }

  /** Notes which short timers are running. To set one isn't a reaction yet, so those events leave the step. */
  #followTimers({ did }: ElectionStep): void {
    for (const event of did.filter((each) => 'timer' in each)) {
      if (event.kind === 'timer-set' && isShort(event)) {
        this.#shortTimers.set(event.timer, event.at + event.ms);
        did.splice(did.indexOf(event), 1);
      } else this.#shortTimers.delete(event.timer);
    }
  }

  /** Whether a step has sent nothing, or has begun a campaign or a lead without telling all peers. */
  #isOpen(step: ElectionStep): boolean {
    const { trigger, sent, did } = step;
    if (sent.length === 0) return true;
    const isNews = isElectionTimer(trigger) || did.some(isWin) || sent.some(isRequestForVote);
    return isNews && this.#peers.some((id) => !sent.some(({ to }) => to === id));
  }

  /** What a long timer's step or a call has done for the open steps, without waiting for their short timer. */
  #earlyWorkIn(step: ElectionStep): EarlyWork | undefined {
    if (step.got || this.#open.length === 0 || this.#shortTimers.size === 0) return undefined;
    return findEarlyWork(step, {
      open: this.#open,
      queued: this.#open.filter(mayBeQueued).map(({ got }) => got!),
      shownTerm: this.#shownTerm,
      cancel: step.did.find(
        (each) => each.kind === 'timer-cancel' && this.#shortTimers.has(each.timer),
      ),
      defers: step.did.some((each) => each.kind === 'timer-set' && isShort(each)),
    });
  }

  /** Treats a step's early work as if a short timer had done it. What belongs to no open step stays where it is. */
  #handBackEarly(step: ElectionStep, work: EarlyWork): void {
    const rest = { ...step, sent: [...work.sent], did: [...work.did] };
    this.#handBack(rest);
    for (const post of work.sent)
      if (!rest.sent.includes(post)) step.sent.splice(step.sent.indexOf(post), 1);
    for (const event of work.did)
      if (!rest.did.includes(event)) step.did.splice(step.did.indexOf(event), 1);
    // A winner can't cancel a timer that has just run out, so only this event shows that its wait is over.
    const winner = this.#open.find(({ did }) =>
      did.some((each) => isWin(each) && work.did.includes(each)),
    );
    if (isElectionTimer(step.trigger)) winner?.did.unshift(step.trigger);
    if (work.comesFirst) this.#afterQueue.add(step.trigger);
  }

  /** Moves what a short timer's step has done to the open steps that it belongs to. */
  #handBack({ trigger, sent, did }: ElectionStep): void {
    const queued = this.#open.filter(mayBeQueued);
    for (const { got } of queued) this.#handledIn.set(got!.index, trigger);

    const win = did.find(isWin);
    const decisive = win && decisiveVoteFor(win, queued);
    decisive?.did.push(...did.splice(did.indexOf(win!), 1));

    const owners = new Set(queued);
    for (const post of sent.splice(0)) {
      const owner = this.#ownerOf(post, queued, did.some(isElectionTimer));
      (owner?.sent ?? sent).push(post);
      if (owner && (owner.got || isElectionTimer(owner.trigger))) owners.add(owner);
      if (owner?.got && isReply(post) && this.#isOvertaken(owner, post)) {
        // The server has begun with this request when it arrived, and has finished with it now.
        owner.isUnclear ||= !this.#handledIn.has(owner.got.index);
        this.#handledIn.set(owner.got.index, trigger);
      }
    }

    // The trace doesn't say which of several causes has led to a write or to a new wait.
    const causes = this.#open.filter((each) => owners.has(each));
    if (queued.length > 0 && causes.length > 1) for (const each of causes) each.isUnclear = true;
    const isReaction = (event: TraceEvent) => event.kind !== 'crash' && !isWin(event);
    for (const event of causes.length > 0 ? did.filter(isReaction) : [])
      causes.at(-1)!.did.push(...did.splice(did.indexOf(event), 1));
  }

  /** Whether a later step has sent something before this step's reply left. */
  #isOvertaken({ trigger }: ElectionStep, reply: Post): boolean {
    return this.#steps.some(
      (each) =>
        each.trigger.index > trigger.index && each.sent.some(({ index }) => index < reply.index),
    );
  }

  /** The open step that a message belongs to: the request that it answers, or the cause of the campaign or the lead that it announces. */
  #ownerOf(
    post: Post,
    queued: readonly ElectionStep[],
    beginsWait: boolean,
  ): ElectionStep | undefined {
    const { to, message } = post;
    const untold = this.#open.filter(({ sent }) => !sent.some((each) => each.to === to));
    if (isReply(post)) {
      const asked = untold.filter(
        ({ got }) => got?.from === to && `${got.message.type}Reply` === message.type,
      );
      if (message.nextTerm !== undefined)
        return asked.find(({ got }) => got?.message.nextTerm === message.nextTerm) ?? asked[0];
      const termsAhead = ({ got }: ElectionStep) => senderTerm(got!.message) - senderTerm(message);
      return (
        asked.find((each) => termsAhead(each) === 0) ??
        asked.find((each) => termsAhead(each) < 0) ??
        asked[0]
      );
    }
    if (message.type === 'AppendEntries')
      return untold.find(
        ({ trigger, did }) =>
          did.some(isWin) || (trigger.kind === 'timeout' && !isElectionTimer(trigger)),
      );
    const timedOut = untold.find(({ trigger }) => isElectionTimer(trigger));
    if (!isRequestForVote(post)) return timedOut;
    // A campaign begins a new wait, which tells it from a request that's only sent again.
    const reasons = untold.filter(isReasonToCampaign);
    return (
      reasons.findLast(({ did }) => did.some(isElectionTimer)) ??
      timedOut ??
      reasons.findLast((each) => beginsWait && queued.includes(each))
    );
  }

  /** Each queued delivery leaves a step in which it only arrives, and is judged where the server has dealt with it. */
  #inOrderOfDecisions(steps: readonly ElectionStep[]): readonly ElectionStep[] {
    const ordered = [...steps];
    for (const [nth, step] of [...steps.entries()].toReversed()) {
      const { trigger, got } = step;
      if (got === undefined || !this.#handledIn.has(got.index)) continue;
      const did = step.did.filter(({ cause }) => cause === got.index).filter(isElectionTimer);
      ordered[nth] = { trigger, got: undefined, sent: [], did, queued: got };
      const later = ordered.slice(nth + 1);
      const earliest = later.findLastIndex((each) => sendsBefore(each, step)) + 1;
      const next = later.findIndex((each, i) => i >= earliest && this.#comesBefore(step, each));
      const decision = { ...step, did: step.did.filter((each) => !did.includes(each)) };
      ordered.splice(next < 0 ? ordered.length : nth + 1 + next, 0, decision);
    }
    return ordered;
  }

  /** Whether the server has dealt with a queued delivery before a step whose trigger came later. */
  #comesBefore(step: ElectionStep, other: ElectionStep): boolean {
    if (sendsBefore(step, other)) return true;
    // Messages of one kind share a queue.
    if (other.got?.message.type === step.got?.message.type) return true;
    const { index } = this.handledIn(step.trigger);
    if (other.trigger.index === index) return this.#afterQueue.has(other.trigger);
    return other.got ? this.handledIn(other.got).index >= index : other.trigger.index > index;
  }
}

/** The timer 'heartbeat' usually takes just as long as work may wait, but it only brings the next round of heartbeats. */
function isShort({ timer, ms }: { readonly timer: string; readonly ms: number }): boolean {
  return timer === 'heartbeat' ? ms < GRACE_MS : ms <= GRACE_MS && timer !== 'election';
}

const isDecision = (event: TraceEvent) => isElectionTimer(event) || isWin(event);

/** Whether a delivery hasn't led to any decision that shows. */
function mayBeQueued({ got, sent, did }: ElectionStep): boolean {
  return got !== undefined && sent.length === 0 && !did.some(isDecision);
}

/** Whether a wait ran out, but a message that had arrived in time has restarted or ended it. The server then has nothing to do. */
function isObsoleteTimeout({ trigger, sent, did }: ElectionStep, work: EarlyWork): boolean {
  const isIdle = sent.length === 0 && !did.some(isDecision);
  return isElectionTimer(trigger) && isIdle && work.did.some(isDecision);
}

/** The queued answer with which a candidate has won: the last yes of that term that came in time, or else the last answer. */
function decisiveVoteFor(win: TraceEvent, queued: readonly ElectionStep[]) {
  const { term = 0 } = serverActionsIn(win)[0] ?? {};
  const end = queued.findIndex(({ got }) => (got!.message.term ?? 0) > term);
  const inTime = end < 0 ? queued : queued.slice(0, end);
  return (
    inTime.findLast(({ got }) => grantsVote(got!) && got!.message.term === term) ??
    queued.findLast(({ got }) => got!.message.type === 'RequestVoteReply')
  );
}

/** Whether a step's message can begin a campaign: it's a pre-vote, or the leader hands over. */
function isReasonToCampaign({ got }: ElectionStep): boolean {
  const { type, voteGranted } = got?.message ?? {};
  return type === 'TimeoutNow' || (type === 'PreVoteReply' && voteGranted === true);
}

function sendsBefore({ sent: [one] }: ElectionStep, { sent: [other] }: ElectionStep): boolean {
  return one !== undefined && other !== undefined && one.index < other.index;
}
