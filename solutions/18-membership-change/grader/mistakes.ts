import { mistakes } from '#harness';

const LATEST = 'return this.log.findLast((entry) => entry.members)?.members ?? [];';
const MAJORITY = 'return members.filter((id) => ids.includes(id)).length > members.length / 2;';
const LEADS = "if (this.state !== 'leader') return;";
const WAITS = `${LEADS}\n    if (this.isChanging()) return;`;
const OWN_TERM = 'if (this.log[this.commitIndex - 1]?.term !== this.currentTerm) return;';
const ONE_SERVER = 'if (added.length + removed.length !== 1) return;';
const APPENDS = 'this.append({ members: wanted });';
const STEPS_DOWN = "if (!this.configuration().includes(this.id)) this.state = 'follower';";
const ON_COMMIT = `if (this.isChanging()) return;\n    ${STEPS_DOWN}`;
const FIELDS = 'commitIndex = 1;';

export default mistakes({
  'follows the dissertation': {
    classic: true,
    edit: [OWN_TERM, ''],
    breaks: 'every-order',
    keeps: ['latest', 'majority', 'one-at-a-time', 'steps-down', 'completes'],
    lesson:
      'Two leaders each change one server, so their configurations differ by two. A leader has to commit an entry of its own term first. Copycat had this bug: https://github.com/atomix/copycat/issues/23',
  },
  'waits until it has an entry of its term, committed or not': {
    edit: [OWN_TERM, 'if (this.log.at(-1)?.term !== this.currentTerm) return;'],
    breaks: 'every-order',
    bet: 'Take a change as soon as the last entry in your log is of your own term, committed or not. Which guarantee does that break?',
    lesson: 'The no-op only shuts an old leader out once a majority of the old members has it.',
  },
  'waits for one answer in its term': {
    edit: [
      OWN_TERM,
      'if (this.currentTerm > 1 && Object.keys(this.matchIndex).length < 2) return;',
    ],
    breaks: 'every-order',
    lesson: 'Two of four servers are no majority. The other two can still elect the old leader.',
  },
  'only waits for its own term before a removal': {
    edit: [
      [OWN_TERM, ''],
      [APPENDS, `if (removed.length > 0) ${OWN_TERM}\n    ${APPENDS}`],
    ],
    breaks: 'growing',
    lesson: 'The counterexample had two removals, but two additions are just as far apart.',
  },
  'remembers that it has once committed as a leader': {
    edit: [
      [FIELDS, `${FIELDS}\n  hasCommitted = false;`],
      [OWN_TERM, 'if (!this.hasCommitted) return;'],
      [ON_COMMIT, `this.hasCommitted = true;\n    ${ON_COMMIT}`],
    ],
    breaks: 'growing',
    lesson:
      'Between two of its terms, another leader may have begun a change. Each term needs its own commit.',
  },
  'only looks at the last entry': {
    edit: [LATEST, 'return this.log.at(-1)?.members ?? this.log[0]?.members ?? [];'],
    breaks: 'latest',
    lesson: 'A configuration still counts when writes come after it.',
  },
  'uses a configuration only once it is committed': {
    classic: true,
    edit: ['this.log.findLast(', 'this.log.slice(0, this.commitIndex).findLast('],
    breaks: 'latest',
    lesson:
      'Followers hear late of a commit, and forget it in a crash. So they could be several configurations behind their own log.',
  },
  'keeps a configuration that was overwritten': {
    edit: [
      [FIELDS, `${FIELDS}\n  known = { index: -1, members: [] as readonly ProcessId[] };`],
      [
        LATEST,
        `this.log.forEach(({ members }, index) => {
      if (members && index > this.known.index) this.known = { index, members };
    });
    return this.known.members;`,
      ],
    ],
    breaks: 'latest',
    lesson:
      'An uncommitted change can be overwritten, and then the one before counts again. This was reported for Camunda: https://github.com/camunda/camunda/issues/57393',
  },
  'counts servers that are not members': {
    classic: true,
    edit: [MAJORITY, 'return ids.length > members.length / 2;'],
    breaks: 'majority',
    lesson:
      'Removed servers still answer. Two majorities only overlap if both are made of members.',
  },
  'always counts itself': {
    edit: [
      MAJORITY,
      'return ids.filter((id) => id === this.id || members.includes(id)).length > members.length / 2;',
    ],
    breaks: 'majority',
    lesson:
      "A leader that removes itself isn't a member any more. The Raft library of Redis assumed that a leader always has a vote: https://github.com/RedisLabs/raft/pull/13",
  },
  'takes half for a majority': {
    edit: ['> members.length / 2', '>= members.length / 2'],
    breaks: 'majority',
    lesson:
      'On the way from three servers to five, there are four. Two halves have no server in common.',
  },
  'lets a candidate change the members': {
    edit: [
      [LEADS, "if (this.state === 'follower') return;"],
      [OWN_TERM, `if (this.state === 'leader') ${OWN_TERM}`],
    ],
    breaks: 'one-at-a-time',
    lesson: 'Only a leader appends. A candidate could otherwise choose its own voters.',
  },
  'begins a change while another one is under way': {
    edit: [WAITS, LEADS],
    breaks: 'one-at-a-time',
    lesson:
      'Two changes of one server are a change of two. Copycat had to add this check: https://github.com/atomix/copycat/pull/28',
  },
  'only looks for a change in the last entry': {
    edit: [
      WAITS,
      `${LEADS}\n    if (this.log.at(-1)?.members && this.commitIndex < this.log.length) return;`,
    ],
    breaks: 'one-at-a-time',
    lesson: 'A write can come after the change, and hide it.',
  },
  'compares only the number of members': {
    classic: true,
    edit: [ONE_SERVER, 'if (Math.abs(wanted.length - members.length) > 1) return;'],
    breaks: 'one-at-a-time',
    bet: 'Allow any change that makes the cluster at most one server larger or smaller. Which guarantee does that break?',
    lesson:
      'A swap is two changes. s1 and s3 are a majority of {s1 s2 s3}, and s2 and s4 are one of {s1 s2 s4}.',
    switch: {
      title: 'Change one server',
      rank: 1,
      step: 3,
      flaw: 'A leader accepts any change that alters the number of members by one at most.',
      rule: 'A change adds or removes only one server, so that old and new majorities overlap. A swap counts as two.',
      hint: 'Which change can s1 commit without s2 and s3? Keep its messages from them, since a server that hears from a leader ignores candidates.',
      opening: {
        position: 's1 leads the members s1, s2 and s3, while s4 and s5 are spares.',
        moves: [],
      },
      win: [
        's1 tries to swap s3 for s4',
        's1 → s4 Append',
        's4 → s1 Appended',
        's2: election timeout',
        's2 → s3 RequestVote',
        's3 → s2 Vote',
      ],
    },
  },
  'waits until its whole log is committed': {
    edit: [OWN_TERM, 'if (this.commitIndex < this.log.length) return;'],
    breaks: 'one-at-a-time',
    breaksNoOther: true,
    lesson:
      "That's safe, but a busy leader always has uncommitted writes. So its members would never change.",
  },
  'expects the members in the same order': {
    edit: [
      ONE_SERVER,
      `${ONE_SERVER}
    const kept = wanted.filter((id) => members.includes(id));
    if (kept.join() !== members.filter((id) => wanted.includes(id)).join()) return;`,
    ],
    breaks: 'one-at-a-time',
    lesson: 'A configuration is a set. Ask who is in it, and not at which position.',
  },
  'waits for the index of a change that was overwritten': {
    edit: [
      [FIELDS, `${FIELDS}\n  pendingAt = 0;`],
      [WAITS, `${LEADS}\n    if (this.pendingAt > this.commitIndex) return;`],
      [APPENDS, `this.pendingAt = this.log.length + 1;\n    ${APPENDS}`],
    ],
    breaks: 'one-at-a-time',
    lesson:
      'Another leader can overwrite the change with a shorter log. Then there is nothing to wait for.',
  },
  'never steps down': {
    edit: [STEPS_DOWN, ''],
    breaks: 'steps-down',
    lesson:
      'The operator wants to switch this server off. While it leads, the members elect no other one.',
  },
  'steps down as soon as it appends its removal': {
    edit: [APPENDS, `${APPENDS}\n    ${STEPS_DOWN}`],
    breaks: 'steps-down',
    lesson:
      'It has to commit the change first, or the request may never end. Copycat left too early: https://github.com/atomix/copycat/pull/117',
  },
  'steps down at any commit': {
    edit: [ON_COMMIT, STEPS_DOWN],
    breaks: 'steps-down',
    lesson: 'The entry that was just committed may be a write from before the removal.',
  },
  'only looks for its removal at commitIndex': {
    edit: [
      ON_COMMIT,
      "if (this.log[this.commitIndex - 1]?.members?.includes(this.id) === false) this.state = 'follower';",
    ],
    breaks: 'steps-down',
    lesson: 'One commit can cover several entries, so `commitIndex` can jump past the removal.',
  },
  'steps down for a removal that was overwritten': {
    edit: [
      [FIELDS, `${FIELDS}\n  leavingAt = Infinity;`],
      [
        APPENDS,
        `if (removed.includes(this.id)) this.leavingAt = this.log.length + 1;\n    ${APPENDS}`,
      ],
      [
        ON_COMMIT,
        `if (this.commitIndex < this.leavingAt) return;
    this.leavingAt = Infinity;
    this.state = 'follower';`,
      ],
    ],
    breaks: 'steps-down',
    lesson: 'By its next term as leader, another entry may have that index. Ask the log.',
  },
  'lets each leader make one change': {
    edit: [
      OWN_TERM,
      `${OWN_TERM}\n    if (this.log.slice(1).some((each) => each.members && each.term === this.currentTerm)) return;`,
    ],
    breaks: 'completes',
    lesson:
      "One change a term doesn't repair the bug, and a healthy leader has no reason to begin a new term.",
  },
  'does not wait for anything before a change': {
    edit: [
      [WAITS, LEADS],
      [OWN_TERM, ''],
    ],
    breaks: 'leaders',
    lesson:
      'A leader that is cut off can remove one server after another, until it is its own majority. Jepsen lost updates in Redis-Raft when an isolated leader was asked to remove a server: https://github.com/RedisLabs/redisraft/issues/17',
  },
  'waits for a change that changed nothing': {
    edit: [
      [FIELDS, `${FIELDS}\n  pending = { term: 0, index: 0 };`],
      [
        ONE_SERVER,
        `if (added.length + removed.length > 1) return;
    if (this.pending.term === this.currentTerm && this.pending.index > this.commitIndex) return;
    this.pending = { term: this.currentTerm, index: this.log.length + 1 };
    ${ONE_SERVER}`,
      ],
    ],
    breaks: 'one-at-a-time',
    lesson:
      'An operator may ask for the members that there are. If that appends nothing, no commit ends the wait.',
  },
  'only steps down for a removal of its own term': {
    edit: [
      STEPS_DOWN,
      `if (this.log.findLast((entry) => entry.members)?.term !== this.currentTerm) return;\n    ${STEPS_DOWN}`,
    ],
    breaks: 'steps-down',
    lesson:
      'A server can restart, and win again while its removal is open. Then its no-op commits that removal.',
  },
  'stops waiting for a change after a minute': {
    edit: [
      [FIELDS, `${FIELDS}\n  changedAt = Infinity;`],
      [
        WAITS,
        `${LEADS}\n    if (this.isChanging() && this.now() - this.changedAt < 60_000) return;`,
      ],
      [APPENDS, `this.changedAt = this.now();\n    ${APPENDS}`],
    ],
    breaks: 'one-at-a-time',
    lesson:
      "A change that takes long hasn't failed. It's still in the log, and may be committed at any moment.",
  },
  'waits ten seconds at most for a commit of its own term': {
    edit: [
      [FIELDS, `${FIELDS}\n  firstAskedAt: Record<number, number> = {};`],
      [
        OWN_TERM,
        `const waitedMs = this.now() - (this.firstAskedAt[this.currentTerm] ??= this.now());
    if (waitedMs < 10_000) ${OWN_TERM}`,
      ],
    ],
    breaks: 'growing',
    lesson:
      "An old leader's change doesn't expire. Only a commit in the new term keeps that leader from winning again.",
  },
});
