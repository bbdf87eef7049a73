import { readFileSync } from 'node:fs';
import { alsoRight } from '#harness';
import {
  appliesAfter,
  everyServerQueuesWrites,
  followerHoldsEarlyRequests,
  followerQueuesRequests,
  followerSavesLater,
  leaderQueuesWrites,
} from './queues.ts';

/** The election that an attendee wrote in exercise 06, with its own log and its own heartbeats. */
const own06 = readFileSync(
  new URL('../../06-raft-leader-election/raft-leader-election.ts', import.meta.url),
  'utf8',
);
const solution = readFileSync(new URL('../replicated-log.ts', import.meta.url), 'utf8');

function between(text: string, from: string, to: string): string {
  const start = text.indexOf(from);
  return text.slice(start, text.indexOf(to, start));
}

const EMPTY_ENTRY = [
  '    this.matchIndex = new Map(this.peers.map((peer) => [peer, 0]));',
  `    this.matchIndex = new Map(this.peers.map((peer) => [peer, 0]));
    this.log = [...this.log, { term: this.currentTerm, command: '' }];
    this.saveLog();`,
] as const;
const PIPELINE = [
  '      leaderCommit: this.commitIndex,\n    });',
  '      leaderCommit: this.commitIndex,\n    });\n    this.nextIndex.set(peer, this.lastLogIndex + 1);',
] as const;
const ONE_ENTRY = [
  'entries: this.log.slice(prevLogIndex),',
  'entries: this.log.slice(prevLogIndex, prevLogIndex + 1),',
] as const;

/** Sends a heartbeat without entries. */
const SEND_EMPTY = [
  '  sendToAll(): void {',
  `  sendEmpty(peer: ProcessId, prevLogIndex: number): void {
    this.send(peer, {
      type: 'AppendEntries',
      term: this.currentTerm,
      leaderId: this.id,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries: [],
      leaderCommit: Math.min(prevLogIndex, this.commitIndex),
    });
  }

  sendToAll(): void {`,
] as const;
const HEARTBEAT = "    this.setTimer('heartbeat', heartbeatMs);\n    this.sendToAll();";

export default alsoRight(
  {
    'is built on the election of exercise 06': [
      between(solution, 'export abstract class Election', '// ── Yours'),
      `${own06.slice(own06.indexOf('export class RaftServer')).replace('RaftServer', 'Election')}\n`,
    ],

    'sends one entry at a time': [
      ONE_ENTRY,
      [
        '      this.advanceCommitIndex();\n    } else this.sendEntries(from);',
        '      this.advanceCommitIndex();\n      if (matchIndex < this.lastLogIndex) this.sendEntries(from);\n    } else this.sendEntries(from);',
      ],
    ],

    'backs up by one entry in each heartbeat': [
      [
        '    this.nextIndex.set(from, matchIndex + 1);\n    if (success) {',
        '    if (success) {\n      this.nextIndex.set(from, matchIndex + 1);',
      ],
      [
        '    } else this.sendEntries(from);',
        '    } else this.nextIndex.set(from, Math.max(known + 1, (this.nextIndex.get(from) ?? 1) - 1));',
      ],
    ],

    'says where the conflicting term begins': [
      'const matchIndex = Math.max(0, Math.min(prevLogIndex - 1, this.lastLogIndex));',
      `const wrong = this.termAt(prevLogIndex);
      const start = this.log.findIndex(({ term }) => term === wrong);
      const matchIndex = wrong === 0 ? Math.min(Math.max(0, prevLogIndex - 1), this.lastLogIndex) : start;`,
    ],

    'tells everybody at once what is committed': [
      '    this.commitIndex = index;\n    this.applyCommitted();',
      '    this.commitIndex = index;\n    this.applyCommitted();\n    this.sendToAll();',
    ],

    'waits for the next heartbeat before it sends anything': [
      '    this.answerLater(from, id);\n    this.sendToAll();',
      '    this.answerLater(from, id);',
    ],

    'saves entries only before it answers, and replaces the whole rest': [
      [
        'this.log = [...this.log.slice(0, prevLogIndex + first), ...entries.slice(first)];\n      this.saveLog();',
        'this.log = this.log.slice(0, prevLogIndex + first).concat(entries.slice(first));',
      ],
      [
        '    const matchIndex = prevLogIndex + entries.length;\n',
        '    if (entries.length > 0) this.saveLog();\n    const matchIndex = prevLogIndex + entries.length;\n',
      ],
    ],

    'counts for each entry how many have it': [
      between(solution, '    const matched = this.everyone', '    this.commitIndex = index;'),
      `    let index = this.lastLogIndex;
    const have = () => this.peers.filter((id) => (this.matchIndex.get(id) ?? 0) >= index).length + 1;
    while (index > this.commitIndex && 2 * have() <= this.everyone.length) index--;
    if (index <= this.commitIndex || this.termAt(index) < this.currentTerm) return;
`,
    ],

    "removes what its leader doesn't have before it says no": [
      '    if (request.term !== this.currentTerm || !fits) {\n',
      `    if (request.term === this.currentTerm && !fits && prevLogIndex <= this.lastLogIndex) {
      this.log = this.log.slice(0, prevLogIndex - 1);
      this.saveLog();
    }
    if (request.term !== this.currentTerm || !fits) {\n`,
    ],

    'asks for the leader to find out whether it leads': [
      "if (this.state !== 'leader') {\n      this.send(",
      'if (this.leaderId !== this.id) {\n      this.send(',
    ],
  },
  {
    'saves its own copy while the others get theirs': [
      ['command }];\n    this.saveLog();', 'command }];'],
      [
        '    this.answerLater(from, id);\n    this.sendToAll();',
        '    this.answerLater(from, id);\n    this.sendToAll();\n    this.saveLog();',
      ],
    ],

    "doesn't wait for an answer before it sends more": PIPELINE,

    'sends a message for each entry, and tries again with the next heartbeat': [
      ['    } else this.sendEntries(from);', '    }'],
      [
        '    const prevLogIndex = (this.nextIndex.get(peer) ?? 1) - 1;\n    this.send(peer, {',
        `    const next = (this.nextIndex.get(peer) ?? 1) - 1;
    const last = Math.max(next, this.lastLogIndex - 1);
    for (let prevLogIndex = next; prevLogIndex <= last; prevLogIndex++) this.send(peer, {`,
      ],
      [
        'entries: this.log.slice(prevLogIndex),',
        'entries: this.log.slice(prevLogIndex, prevLogIndex + 1),',
      ],
      [
        'this.nextIndex.set(from, matchIndex + 1);',
        'this.nextIndex.set(from, success ? matchIndex + 1 : Math.min(matchIndex + 1, this.nextIndex.get(from) ?? 1));',
      ],
    ],

    'changes its log in place': [
      [
        'this.log = [...this.log, { term: this.currentTerm, command }];',
        'this.log.push({ term: this.currentTerm, command });',
      ],
      [
        'this.log = [...this.log.slice(0, prevLogIndex + first), ...entries.slice(first)];',
        'this.log.splice(prevLogIndex + first, Infinity, ...entries.slice(first));',
      ],
    ],
  },
  {
    'adds an empty entry when it begins to lead': [EMPTY_ENTRY],
  },
  {
    'adds an empty entry, and moves nextIndex on when it sends': [EMPTY_ENTRY, PIPELINE],
  },
  {
    'adds an empty entry, and sends one entry for each answer': [EMPTY_ENTRY, ONE_ENTRY],
  },
  {
    'steps down if it hears from no majority, as etcd does': [
      [
        '  /** TODO 1 (§5.3)',
        '  answered = new Set<ProcessId>();\n  beats = 0;\n\n  /** TODO 1 (§5.3)',
      ],
      [
        "    if (this.state !== 'leader') return;\n    this.setTimer(",
        `    if (this.state !== 'leader') return;
    if (++this.beats % 4 === 0) {
      const isAlone = 2 * (this.answered.size + 1) <= this.everyone.length;
      this.answered.clear();
      if (isAlone) {
        this.state = 'follower';
        this.resetElectionTimer();
        return;
      }
    }
    this.setTimer(`,
      ],
      [
        '    this.votes = new Set([this.id]);',
        '    this.votes = new Set([this.id]);\n    this.beats = 0;',
      ],
      [
        '    const known = this.matchIndex',
        '    this.answered.add(from);\n    const known = this.matchIndex',
      ],
    ],
    'tells its clients at once that it may be lost': [
      [
        '  /** TODO 1 (§5.3)',
        `  override seeTerm(term: number): void {
    if (term > this.currentTerm) {
      for (const index of [...this.waiting.keys()]) this.answer(index, 'unknown');
    }
    super.seeTerm(term);
  }

  /** TODO 1 (§5.3)`,
      ],
    ],
  },
  {
    'saves its own copy before it counts itself': [
      ['command }];\n    this.saveLog();', 'command }];'],
      [
        '    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;',
        '    this.saveLog();\n    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;',
      ],
      [
        '    const matched = this.everyone',
        '    this.saveLog();\n    const matched = this.everyone',
      ],
    ],
  },
  {
    'believes a late reply of its own term': ['    if (matchIndex < known) return;\n', ''],
  },
  {
    'ignores the copy of a write that still waits': [
      '    this.log = [...this.log, { term: this.currentTerm, command }];',
      `    if ([...this.waiting.values()].some((each) => each.client === from && each.id === id)) return;
    this.log = [...this.log, { term: this.currentTerm, command }];`,
    ],
    'goes back to what is committed': [
      'const matchIndex = Math.max(0, Math.min(prevLogIndex - 1, this.lastLogIndex));',
      'const matchIndex = this.commitIndex;',
    ],
  },
  {
    // etcd-io/raft, raft.go.
    'answers with its commitIndex if a message begins below that': [
      '    const first = entries.findIndex',
      '    if (prevLogIndex < this.commitIndex) return this.reply(from, true, this.commitIndex);\n    const first = entries.findIndex',
    ],
    'sends empty heartbeats, and entries once the answer shows that they are missing, as etcd does':
      [
        SEND_EMPTY,
        ['  /** TODO 1 (§5.3)', '  asked = new Set<ProcessId>();\n\n  /** TODO 1 (§5.3)'],
        [
          HEARTBEAT,
          `    this.setTimer('heartbeat', heartbeatMs);
    for (const [peer, confirmed] of this.matchIndex) {
      if (confirmed === 0) this.sendEntries(peer);
      else this.sendEmpty(peer, confirmed);
      if (confirmed > 0) this.asked.add(peer);
    }`,
        ],
        [
          '      this.advanceCommitIndex();\n    } else',
          '      this.advanceCommitIndex();\n      if (this.asked.delete(from) && matchIndex < this.lastLogIndex) this.sendEntries(from);\n    } else',
        ],
      ],
  },
  {
    // hashicorp/raft, replication.go.
    'keeps its heartbeats apart from replication, which has its own timer, as HashiCorp does': [
      SEND_EMPTY,
      [
        HEARTBEAT,
        `    this.setTimer('heartbeat', heartbeatMs);
    this.setTimer('replicate', 20);
    for (const peer of this.peers) this.sendEmpty(peer, 0);`,
      ],
      [
        "      case 'heartbeat':",
        "      case 'replicate':\n        if (this.state === 'leader') this.sendToAll();\n        return;\n      case 'heartbeat':",
      ],
      [
        '    const known = this.matchIndex',
        '    if (success && matchIndex === 0) return;\n    const known = this.matchIndex',
      ],
    ],
  },
  {
    // logcabin/logcabin, Server/RaftConsensus.cc.
    'sends no entries before a follower has said yes': [
      [
        'entries: this.log.slice(prevLogIndex),',
        'entries: this.agreed.has(peer) ? this.log.slice(prevLogIndex) : [],',
      ],
      ['  /** TODO 1 (§5.3)', '  agreed = new Set<ProcessId>();\n\n  /** TODO 1 (§5.3)'],
      [
        "    this.cancelTimer('election');",
        "    this.cancelTimer('election');\n    this.agreed.clear();\n    this.answered.clear();\n    this.setTimer('step down', electionTimeoutMs.max);",
      ],
      [
        '      this.advanceCommitIndex();\n    } else',
        '      this.agreed.add(from);\n      this.advanceCommitIndex();\n    } else',
      ],
    ],
    'steps down into the next term if it hears from no majority, as LogCabin does': [
      ['  /** TODO 2 (§5.3)', '  answered = new Set<ProcessId>();\n\n  /** TODO 2 (§5.3)'],
      [
        '    const known = this.matchIndex',
        `    if (2 * (this.answered.add(from).size + 1) > this.everyone.length) {
      this.answered.clear();
      this.setTimer('step down', electionTimeoutMs.max);
    }
    const known = this.matchIndex`,
      ],
      [
        "      case 'heartbeat':",
        "      case 'step down':\n        if (this.state === 'leader') this.seeTerm(this.currentTerm + 1);\n        return;\n      case 'heartbeat':",
      ],
    ],
  },
  {
    // apache/ratis, RaftServerImpl.java.
    'flushes a moment after it takes entries, and only answers then, as Ratis does': [
      [
        '      this.saveLog();\n    }\n    const matchIndex = prevLogIndex + entries.length;',
        `      this.unanswered.push([request, from]);
      return this.setTimer('flush', 2);
    }
    if (this.unanswered.length > 0) return void this.unanswered.push([request, from]);
    const matchIndex = prevLogIndex + entries.length;`,
      ],
      [
        '  sendToAll(): void {',
        `  unanswered: (readonly [AppendEntries, ProcessId])[] = [];

  flush(): void {
    if (this.unanswered.length === 0) return;
    this.cancelTimer('flush');
    this.saveLog();
    for (const [request, from] of this.unanswered.splice(0)) this.handleAppendEntries(request, from);
  }

  sendToAll(): void {`,
      ],
      [
        '    this.seeTerm(message.term);',
        '    if (message.term > this.currentTerm) this.flush();\n    this.seeTerm(message.term);',
      ],
      [
        "      case 'election':\n",
        "      case 'flush':\n        return this.flush();\n      case 'election':\n        this.flush();\n",
      ],
    ],
  },
  {
    // baidu/braft, node.cpp.
    'queues writes while it leads, and adds them with one flush, as braft does': leaderQueuesWrites,
    'applies entries a moment after they are committed': appliesAfter(5),
  },
  {
    'queues every write before it looks whether it leads': everyServerQueuesWrites,
    'queues each AppendEntries': followerQueuesRequests,
  },
  { 'holds a request that has overtaken another, as braft does': followerHoldsEarlyRequests },
  { 'saves what it takes a moment later, even if it leads by then': followerSavesLater },
);
