// Follows LogCabin (logcabin/logcabin, Server/RaftConsensus.cc: upToDateLeader, getLastCommitIndex,
// peerThreadMain, appendEntries). A read raises a logical clock, the epoch, and brings each peer's
// next heartbeat forward. Heartbeats carry the current epoch, go on without reads, and are sent one
// at a time per peer. The read index is taken late: once a majority has acknowledged the epoch and an
// entry of this term is committed. From then on the read only waits for the state machine, even if
// the lead is lost. Reads that haven't got that far are then refused.

import { Process, type ProcessId } from '#harness';

/**
 * A client wants the value. It numbers its reads, may have several open, and repeats the number
 * when it asks again.
 */
export interface Read {
  readonly type: 'Read';
  readonly id: number;
}

/** The leader asks: am I still your leader? `round` is yours to choose. */
export interface Confirm {
  readonly type: 'Confirm';
  readonly term: number;
  readonly round: number;
}

/** The answer has the term of the server that answers, and the `round` of the question. */
export interface ConfirmReply {
  readonly type: 'ConfirmReply';
  readonly term: number;
  readonly round: number;
  readonly yes: boolean;
}

export type Message = Read | Confirm | ConfirmReply;

/** A write, and the term of the leader that took it. In an empty entry, the value is null. */
export interface Entry {
  readonly term: number;
  readonly value: string | null;
}

type PeerState = { ackEpoch: number; sentEpoch: number; inFlight: boolean };

const HEARTBEAT_MS = 250;
/** A call without a reply is made again after this time. Its reply still counts if it's late. */
const RETRY_MS = 70;
/** The log doesn't report commits, so this stands in for LogCabin's condition variable. */
const RECHECK_MS = 20;

/** The part of a Raft server that answers reads (Ongaro 2014, §6.4). */
export abstract class Reads extends Process<Message> {
  electedIn = 0;
  readEpoch = 0;
  peerStates = new Map<ProcessId, PeerState>();
  awaitingEpoch: { client: ProcessId; id: number; epoch: number }[] = [];
  awaitingApply: { client: ProcessId; id: number; index: number }[] = [];

  onElected(): void {
    this.refuseUnconfirmed();
    this.electedIn = this.currentTerm;
    for (const peer of this.peers) {
      this.peerStates.set(peer, { ackEpoch: 0, sentEpoch: this.readEpoch, inFlight: false });
      this.setTimer(peer, HEARTBEAT_MS);
    }
    this.addEmptyEntry();
  }

  handleRead({ id }: Read, client: ProcessId): void {
    this.readEpoch += 1;
    this.awaitingEpoch.push({ client, id, epoch: this.readEpoch });
    for (const [peer, known] of this.peerStates) if (!known.inFlight) this.callPeer(peer, known);
  }

  handleConfirm({ term, round }: Confirm, from: ProcessId): void {
    const yes = term === this.currentTerm;
    this.send(from, { type: 'ConfirmReply', term: this.currentTerm, round, yes });
  }

  stillLeads(): boolean {
    return this.state === 'leader' && this.currentTerm === this.electedIn;
  }

  handleConfirmReply({ term, round, yes }: ConfirmReply, from: ProcessId): void {
    const known = this.peerStates.get(from);
    if (known && yes && term === this.currentTerm && this.stillLeads()) {
      known.ackEpoch = Math.max(known.ackEpoch, round);
      if (known.inFlight && round >= known.sentEpoch) {
        known.inFlight = false;
        if (known.sentEpoch < this.readEpoch) this.callPeer(from, known);
        else this.setTimer(from, HEARTBEAT_MS);
      }
    }
    this.answerReads();
  }

  answerReads(): void {
    if (this.stillLeads()) this.assignIndexes();
    else this.refuseUnconfirmed();
    // These indexes were confirmed after their reads arrived, so they hold whoever leads now.
    const ready = this.awaitingApply.filter(({ index }) => index <= this.lastApplied);
    this.awaitingApply = this.awaitingApply.filter(({ index }) => index > this.lastApplied);
    for (const { client, id } of ready) this.answer(client, id, this.value);
  }

  /** Each peer has a timer with its name. */
  override timeout(name: string): void {
    const known = this.peerStates.get(name);
    if (known && this.stillLeads()) this.callPeer(name, known);
    this.answerReads();
  }

  assignIndexes(): void {
    const epochs = [
      this.readEpoch,
      ...[...this.peerStates.values()].map(({ ackEpoch }) => ackEpoch),
    ];
    const agreed = epochs.sort((x, y) => y - x)[Math.floor(this.everyone.length / 2)] ?? 0;
    const confirmed = this.awaitingEpoch.filter(({ epoch }) => epoch <= agreed);
    if (confirmed.length === 0) return;
    if (this.log[this.commitIndex - 1]?.term !== this.currentTerm) {
      this.setTimer('recheck', RECHECK_MS);
      return;
    }
    this.awaitingEpoch = this.awaitingEpoch.filter(({ epoch }) => epoch > agreed);
    for (const { client, id } of confirmed)
      this.awaitingApply.push({ client, id, index: this.commitIndex });
  }

  callPeer(peer: ProcessId, known: PeerState): void {
    known.inFlight = true;
    known.sentEpoch = this.readEpoch;
    this.send(peer, { type: 'Confirm', term: this.currentTerm, round: this.readEpoch });
    this.setTimer(peer, RETRY_MS);
  }

  refuseUnconfirmed(): void {
    for (const { client, id } of this.awaitingEpoch.splice(0)) this.refuse(client, id);
  }

  // ── Given: nothing to write below this line ────────────────────────────────────────────────────

  /** If a message has a higher term than mine, I'm a follower in that term before it gets here. */
  receive(message: Message, from: ProcessId): void {
    if (message.type === 'Confirm') this.handleConfirm(message, from);
    else if (message.type === 'ConfirmReply') this.handleConfirmReply(message, from);
    else if (this.state === 'leader') this.handleRead(message, from);
    else this.refuse(from, message.id);
  }

  // The log is in checks/server.ts. It elects leaders, takes writes, and keeps these up to date.
  abstract readonly state: 'follower' | 'candidate' | 'leader';
  abstract readonly currentTerm: number;
  /** The entry with index 1 is `log[0]`. */
  abstract readonly log: readonly Entry[];
  /** All entries up to this index are committed, as far as I know. A restart sets it to 0. */
  abstract readonly commitIndex: number;
  /**
   * The last entry that I've applied. It can lag far behind `commitIndex`, and catch up in small
   * steps.
   */
  abstract readonly lastApplied: number;
  /** The last write that I've applied, or null. */
  abstract readonly value: string | null;

  /**
   * Appends an empty entry to my log, and sends it. Its index is then `log.length`. Only for a
   * leader.
   */
  abstract addEmptyEntry(): void;
  /** Gives a client the value for its read. */
  abstract answer(client: ProcessId, id: number, value: string | null): void;
  /** Tells a client to try again, and names the leader if I know it. */
  abstract refuse(client: ProcessId, id: number): void;
}
