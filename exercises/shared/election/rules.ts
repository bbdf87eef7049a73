// The base of the classes that each hold one group of `ElectionMonitor`'s rules.
import { diskAt, type ProcessId, show, type Trace, type TraceEvent } from '#harness';
import type { Step } from './steps.ts';
import type { ElectionObligation, LessonRule } from './obligations.ts';
import type { ObservedServer } from './observed-server.ts';
import type { ElectionMessage, ElectionPost } from './protocol.ts';

/** One call of a server's handler, with its effects. */
export interface ElectionStep extends Step<ElectionMessage> {
  /** A message that has only arrived in this step. A later step has it as its `got`, with what came of it. */
  readonly queued?: ElectionPost;
  /** Whether the step may lack effects of its own, or have those of another, as when a server deals with a whole batch. */
  isUnclear?: boolean;
}

/** What a monitor hands to its rules. */
export interface ElectionRuleScope {
  readonly server: ObservedServer;
  readonly peers: readonly ProcessId[];
  readonly trace: Trace;
  /** Ends the check with a sentence that follows the server's name. Returns if the guarantee doesn't judge that obligation. */
  report(
    obligation: ElectionObligation | LessonRule,
    what: string,
    ...marks: readonly (TraceEvent | undefined)[]
  ): void;
}

export abstract class ElectionRules {
  protected readonly server: ObservedServer;
  protected readonly peers: readonly ProcessId[];
  protected readonly trace: Trace;
  protected readonly report: ElectionRuleScope['report'];

  constructor({ server, peers, trace, report }: ElectionRuleScope) {
    this.server = server;
    this.peers = peers;
    this.trace = trace;
    this.report = report;
  }

  /** ` At its last restart, it found { votedFor: 's2' } on its disk.`, if that came after an event. */
  protected diskHint(since?: TraceEvent): string {
    const restart = this.trace.all('restart').findLast(({ process }) => process === this.server.id);
    if (restart === undefined || restart.index < (since?.index ?? 0)) return '';
    const { log: _, ...kept } = diskAt(this.trace, restart);
    return ` At its last restart, it found ${show(kept)} on its disk.`;
  }
}
