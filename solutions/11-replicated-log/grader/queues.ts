// Edits that make the solution leave work to a short timer. also-right.ts has these designs as they should be, and
// mistakes.ts has the bugs that they invite.

/** Adds members to the class. The one called `method` runs when the timer of that name runs out. */
const withTimer = (method: string, members: string) =>
  [
    ['  onHeartbeatTimeout(): void {', `${members}\n\n  onHeartbeatTimeout(): void {`],
    [
      '      default:\n',
      `      case '${method}':\n        return this.${method}();\n      default:\n`,
    ],
  ] as const;

const ADD_AND_SEND = `    this.log = [...this.log, { term: this.currentTerm, command }];
    this.saveLog();
    this.answerLater(from, id);
    this.sendToAll();`;

/** The lines of `leaderQueuesWrites` that send a client away if the leader has stepped down meanwhile. */
export const REFUSE_QUEUED_WRITE = `      if (this.state !== 'leader') {
        this.send(from, { type: 'WriteReply', id, outcome: 'not leader', leaderId: this.leaderId });
        continue;
      }
`;

export const leaderQueuesWrites = [
  [
    ADD_AND_SEND,
    `    if (this.writes.length === 0) this.setTimer('addWrites', 2);
    this.writes.push({ id, command, from, term: this.currentTerm });`,
  ],
  ...withTimer(
    'addWrites',
    `  writes: { id: number; command: string; from: ProcessId; term: number }[] = [];

  addWrites(): void {
    for (const { id, command, from, term } of this.writes.splice(0)) {
${REFUSE_QUEUED_WRITE}      this.log = [...this.log, { term: this.currentTerm, command }];
      this.answerLater(from, id);
    }
    this.saveLog();
    if (this.state === 'leader') this.sendToAll();
  }`,
  ),
] as const;

/** Whether a server leads only matters once the write's turn has come. */
export const everyServerQueuesWrites = [
  [
    ADD_AND_SEND,
    '    this.log = [...this.log, { term: this.currentTerm, command }];\n    this.answerLater(from, id);',
  ],
  [
    'return this.handleWrite(message, from);',
    `{
      if (this.writes.length === 0) this.setTimer('handleWrites', 2);
      return void this.writes.push([message, from]);
    }`,
  ],
  ...withTimer(
    'handleWrites',
    `  writes: (readonly [Write, ProcessId])[] = [];

  handleWrites(): void {
    for (const [write, from] of this.writes.splice(0)) this.handleWrite(write, from);
    this.saveLog();
    if (this.state === 'leader') this.sendToAll();
  }`,
  ),
] as const;

export const followerQueuesRequests = [
  [
    '        return this.handleAppendEntries(message, from);',
    `        if (this.requests.length === 0) this.setTimer('handleRequests', 3);
        return void this.requests.push([message, from]);`,
  ],
  ...withTimer(
    'handleRequests',
    `  requests: (readonly [AppendEntries, ProcessId])[] = [];

  handleRequests(): void {
    for (const [request, from] of this.requests.splice(0)) this.handleAppendEntries(request, from);
  }`,
  ),
] as const;

/** The line of `followerHoldsEarlyRequests` that drops a held request once its term is over. */
export const DROP_OLD_REQUESTS =
  '    this.held = this.held.filter(([{ term }]) => term === this.currentTerm);\n';

/** A request that has overtaken an earlier one waits for that, and only gets its no after 10 ms. */
export const followerHoldsEarlyRequests = [
  ['request.term !== this.currentTerm || !fits', '!fits'],
  [
    '        return this.handleAppendEntries(message, from);',
    `        if (message.term < this.currentTerm) return this.reply(from, false, 0);
        if (this.held.length === 0) this.setTimer('endHolding', 10);
        this.held.push([message, from]);
        return this.release(({ prevLogIndex }) => prevLogIndex <= this.lastLogIndex);`,
  ],
  ...withTimer(
    'endHolding',
    `  held: (readonly [AppendEntries, ProcessId])[] = [];

  release(isDue: (request: AppendEntries) => boolean): void {
${DROP_OLD_REQUESTS}    const due = this.held.find(([request]) => isDue(request));
    if (this.held.length === 0) this.cancelTimer('endHolding');
    if (!due) return;
    this.held = this.held.filter((each) => each !== due);
    this.handleAppendEntries(...due);
    this.release(isDue);
  }

  endHolding(): void {
    this.release(() => true);
  }`,
  ),
] as const;

/** A server applies what's committed after this time. */
export const appliesAfter = (ms: number) =>
  [
    [
      '  applyCommitted(): void {',
      `  applyCommitted(): void {
    if (this.isApplyDue || this.lastApplied >= this.commitIndex) return;
    this.isApplyDue = true;
    this.setTimer('applyNow', ${ms});
  }

  applyNow(): void {
    this.isApplyDue = false;`,
    ],
    ...withTimer('applyNow', '  isApplyDue = false;'),
  ] as const;

/** A follower changes its log in memory, and saves and confirms it a moment later. It may have been elected by then. */
export const followerSavesLater = [
  [
    '...entries.slice(first)];\n      this.saveLog();',
    `...entries.slice(first)];
      if (this.unsaved.length === 0) this.setTimer('saveAndConfirm', 4);`,
  ],
  [
    '    this.reply(from, true, matchIndex);',
    `    if (first < 0 && this.unsaved.length === 0) this.reply(from, true, matchIndex);
    else this.unsaved.push({ from, term: request.term, matchIndex });`,
  ],
  ...withTimer(
    'saveAndConfirm',
    `  unsaved: { from: ProcessId; term: number; matchIndex: number }[] = [];

  saveAndConfirm(): void {
    this.saveLog();
    for (const { from, term, matchIndex } of this.unsaved.splice(0))
      if (term === this.currentTerm) this.reply(from, true, matchIndex);
  }`,
  ),
] as const;
