import { mistakes } from '#harness';

const REFUSES =
  "if (status !== 'serving') return this.send(client, { type: 'wrong-server', seq });";
const REMEMBERS = 'data.replies[request] = value;\n      this.save();';
const FREEZES = "mine.status = 'frozen';\n      mine.move = move;\n      this.save();";
const SENDS_DATA = "this.send(controller, { type: 'frozen', shard, move, data: mine.data });";
const IS_NEW = 'if (move > this.state.shards[shard].move) {';
const INSTALLS = "this.state.shards[shard] = { status: 'serving', data, move };";
const IS_ITS_COPY = 'if (move === this.state.shards[shard].move) {';
const DELETES = "this.state.shards[shard] = { status: 'absent', data: noData(), move };";
const STATE = 'state = {\n    shards: {';
const FIRST_HANDLER = '  /** TODO 1';

// The two classics also fail an example. They name `every-order`, to prove that the model checker finds them unaided.
export default mistakes({
  'serves whatever it is asked for': {
    edit: [REFUSES, ''],
    breaks: 'own-shards',
    lesson: "A client's map may be old. Only the server knows which shards it serves right now.",
  },
  'replies before it saves': {
    edit: [
      [REMEMBERS, 'data.replies[request] = value;'],
      ["{ type: 'reply', seq, value });", "{ type: 'reply', seq, value });\n    this.save();"],
    ],
    breaks: 'retry',
    lesson: 'A reply confirms the write. A crash right after it must not take the write back.',
  },
  'saves the counter before the reply': {
    edit: ['data.counters[key] = value;', 'data.counters[key] = value;\n      this.save();'],
    breaks: 'counts-once',
    lesson:
      'After a crash between the two saves, the request has counted, and the server takes its retry for new.',
  },
  'serves until the drop': {
    edit: ["status !== 'serving'", "status === 'absent'"],
    breaks: 'freeze',
    bet: 'Avoid the downtime: let the old owner serve a frozen shard until the drop arrives. What happens to those writes?',
    lesson:
      'The data has left, so later writes stay behind. In Kvrocks, the old owner could go on serving reads if a confirmation got lost: https://github.com/apache/kvrocks/issues/3147',
    switch: {
      title: 'Stop when frozen',
      rank: 1,
      step: 1,
      flaw: 'The old owner goes on serving a frozen shard until it is told to drop it.',
      rule: 'A frozen shard takes no more writes, so the copy that moves has every confirmed one.',
      hint: 'When does red make its copy? Let Bob write after that, and see what Alice is told once the shard has arrived.',
      opening: {
        position:
          'red serves shard A, which has the counter apples. Each write adds 10, and is told the new count.',
        moves: [],
      },
      win: [
        'controller moves A to blue',
        'controller → red freeze',
        'bob adds 10 at red',
        'bob → red request',
        'red → controller frozen',
        'controller → blue install',
        'alice adds 10 at blue',
        'alice → blue request',
      ],
    },
  },
  'freezes only in memory': {
    edit: [FREEZES, "mine.status = 'frozen';\n      mine.move = move;"],
    breaks: 'freeze',
    lesson:
      "`frozen` promises to take no more writes. A promise that isn't on disk ends with the next restart.",
  },
  'stops all shards while one moves': {
    edit: [
      "if (status !== 'serving')",
      "const isMoving = Object.values(this.state.shards).some((each) => each.status === 'frozen');\n    if (status !== 'serving' || isMoving)",
    ],
    breaks: 'freeze',
    breaksNoOther: true,
    lesson:
      'Shards exist so that a move only stops a part of the data. In RethinkDB, resharding one table made another one unavailable: https://github.com/rethinkdb/rethinkdb/issues/1751',
  },
  'answers a freeze only once': {
    edit: [
      'if (move > mine.move) {',
      'if (move === mine.move) return;\n    if (move > mine.move) {',
    ],
    breaks: 'freeze',
    lesson:
      'The controller asks again because it never got the data. Until it does, no server serves the shard.',
  },
  'deletes the data once it is sent': {
    edit: [SENDS_DATA, `${SENDS_DATA}\n    mine.data = noData();\n    this.save();`],
    breaks: 'freeze',
    lesson:
      'Now the only copy is in a message, and messages get lost. That is why the drop is a step of its own.',
  },
  'serves again after a timeout': {
    edit: [
      [FREEZES, `${FREEZES}\n      this.setTimer(shard, 30_000);`],
      [
        FIRST_HANDLER,
        `  override timeout(shard: string): void {
    if (!(shard in this.state.shards)) return super.timeout(shard);
    const mine = this.state.shards[shard as ShardId];
    if (mine.status === 'frozen') mine.status = 'serving';
    this.save();
  }

${FIRST_HANDLER}`,
      ],
    ],
    breaks: 'freeze',
    lesson: "Silence doesn't mean that the move failed. The new owner may be serving already.",
  },
  'installs every copy': {
    edit: [IS_NEW, 'if (move >= this.state.shards[shard].move) {'],
    breaks: 'install',
    lesson:
      'The second copy of an install has the data from before the writes that you have confirmed since.',
  },
  'ignores a repeated install': {
    edit: [IS_NEW, `if (move <= this.state.shards[shard].move) return;\n    ${IS_NEW}`],
    breaks: 'install',
    lesson: "Don't do it again, but say it again. The first confirmation may be lost.",
  },
  'installs only in memory': {
    edit: [`${INSTALLS}\n      this.save();`, INSTALLS],
    breaks: 'install',
    lesson: '`installed` lets the old owner delete its copy. By then, yours has to be on disk.',
  },
  'keeps the larger value of each counter': {
    edit: [
      INSTALLS,
      `for (const [key, old] of Object.entries(this.state.shards[shard].data.counters))
        data.counters[key] = Math.max(old, data.counters[key] ?? 0);
      ${INSTALLS}`,
    ],
    breaks: 'there-and-back',
    lesson:
      'A shard can come back before its old copy is dropped. That copy is out of date, so replace it.',
  },
  'has one number for all shards': {
    edit: [IS_NEW, 'if (Object.values(this.state.shards).every((each) => move > each.move)) {'],
    breaks: 'install',
    lesson:
      'Moves of different shards overtake each other. A number only says what is old for its own shard.',
  },
  'only marks the shard as absent': {
    edit: [DELETES, "this.state.shards[shard].status = 'absent';"],
    breaks: 'drop',
    lesson: 'People move shards because a disk is full. It still is.',
  },
  'marks the shard as absent, and deletes it afterwards': {
    edit: [
      [
        IS_ITS_COPY,
        "const mine = this.state.shards[shard];\n    if (move === mine.move && mine.status === 'frozen') {",
      ],
      [DELETES, "mine.status = 'absent';\n      this.save();\n      mine.data = noData();"],
    ],
    breaks: 'drop',
    lesson:
      'After a crash in between, the shard looks deleted, and its data stays forever. RethinkDB erased a range in that order: https://github.com/rethinkdb/rethinkdb/issues/3480',
  },
  'obeys every drop': {
    classic: true,
    edit: [IS_ITS_COPY, '{'],
    breaks: 'every-order',
    bet: 'The controller only sends a drop once the new owner has the data. So obey every drop. What can go wrong?',
    lesson:
      'It was true when the drop was sent. Since then, the shard has come back, and this is its only copy.',
  },
  'drops any frozen copy': {
    edit: [IS_ITS_COPY, "if (this.state.shards[shard].status === 'frozen') {"],
    breaks: 'there-and-back',
    bet: 'Let a drop delete the shard whenever it is frozen, whatever the number. How many moves does it take to lose data?',
    lesson:
      "Three moves: there, back, and there again. The first drop finds the third move's copy, which no other server has yet.",
  },
  'obeys every freeze': {
    edit: ['if (move > mine.move) {', "if (mine.status === 'serving') {"],
    breaks: 'there-and-back',
    lesson: 'A late freeze stops a shard that has come back, and no install will ever follow it.',
  },
  'forgets the number with the data': {
    edit: [DELETES, 'this.state.shards[shard] = firstShard(false);'],
    breaks: 'there-and-back',
    lesson:
      'Without a tombstone, a late install brings the shard back to life. In TiKV, a tombstone that said too little could let a late message recreate a removed replica: https://github.com/tikv/tikv/issues/7475',
  },
  'does not confirm a drop that was overtaken': {
    edit: [IS_ITS_COPY, `if (move < this.state.shards[shard].move) return;\n    ${IS_ITS_COPY}`],
    breaks: 'moves-end',
    lesson: 'There is nothing to delete, but the controller still waits for this drop.',
  },
  'leaves the replies behind': {
    classic: true,
    edit: [
      [STATE, 'state = {\n    replies: {} as Record<string, number>,\n    shards: {'],
      ['let value = data.replies[request];', 'let value = this.state.replies[request];'],
      ['data.replies[request] = value;', 'this.state.replies[request] = value;'],
    ],
    breaks: 'every-order',
    bet: 'Keep one table of replies for the whole server, as in exercise 12. Which client notices?',
    lesson:
      'The retry follows the shard, and the new owner has never heard of it. Saved replies are part of the data.',
  },
  'replaces its own replies with those that arrive': {
    edit: [
      [STATE, 'state = {\n    replies: {} as Record<string, number>,\n    shards: {'],
      ['let value = data.replies[request];', 'let value = this.state.replies[request];'],
      ['data.replies[request] = value;', 'this.state.replies[request] = value;'],
      ['data: mine.data }', 'data: { ...mine.data, replies: this.state.replies } }'],
      [INSTALLS, `${INSTALLS}\n      this.state.replies = { ...data.replies };`],
    ],
    breaks: 'retry-after-move',
    lesson: 'The new owner has other shards, and their clients retry, too.',
  },
  'installs the data, but does not serve it': {
    edit: [INSTALLS, 'Object.assign(this.state.shards[shard], { data, move });'],
    breaks: 'install',
    lesson: 'No later step tells the new owner to begin. It serves from the install on.',
  },
  'forgets its tombstones in a restart': {
    edit: [
      '?? this.state;',
      `?? this.state;
    for (const each of Object.values(this.state.shards)) if (each.status === 'absent') each.move = 0;`,
    ],
    breaks: 'there-and-back',
    lesson:
      'A late install can also arrive after a restart. Only the number of the last move shows that it is old.',
  },
  'deletes a tombstone after a week': {
    edit: [
      [DELETES, `${DELETES}\n      this.setTimer(shard, 7 * 86_400_000);`],
      [
        FIRST_HANDLER,
        `  override timeout(shard: string): void {
    if (!(shard in this.state.shards)) return super.timeout(shard);
    const mine = this.state.shards[shard as ShardId];
    if (mine.status === 'absent') mine.move = 0;
    this.save();
  }

${FIRST_HANDLER}`,
      ],
    ],
    breaks: 'there-and-back',
    lesson:
      'Nothing limits how late a message can be. A tombstone is one number for each shard, so keep it.',
  },
  'deletes in the background, even if the shard has come back by then': {
    edit: [
      [DELETES, `this.state.shards[shard].status = 'absent';\n      this.setTimer(shard, 900);`],
      [
        '?? this.state;',
        `?? this.state;
    for (const [id, { status, data }] of Object.entries(this.state.shards))
      if (status === 'absent' && Object.keys(data.counters).length > 0) this.setTimer(id, 900);`,
      ],
      [
        FIRST_HANDLER,
        `  override timeout(shard: string): void {
    if (!(shard in this.state.shards)) return super.timeout(shard);
    this.state.shards[shard as ShardId].data = noData();
    this.save();
  }

${FIRST_HANDLER}`,
      ],
    ],
    breaks: 'there-and-back',
    lesson:
      'A deletion that runs later is as late as a delayed drop. It has to look again whether this is still the old copy.',
  },
  'flushes in groups, but repeats a saved reply at once': {
    edit: [
      ['    this.disk.flush();\n', ''],
      [
        'if (value === undefined) {',
        "if (value !== undefined) return super.send(client, { type: 'reply', seq, value });\n    if (value === undefined) {",
      ],
      [
        FIRST_HANDLER,
        `  unsent: [ProcessId, Message][] = [];

  protected override send(to: ProcessId, message: Message): void {
    if (this.unsent.push([to, structuredClone(message)]) === 1) this.setTimer('flush', 5);
  }

  override timeout(): void {
    this.disk.flush();
    for (const [to, message] of this.unsent.splice(0)) super.send(to, message);
  }

${FIRST_HANDLER}`,
      ],
    ],
    breaks: 'every-order',
    lesson:
      'A retry can arrive before the flush. Its reply confirms the write just as the first one does, so it has to wait, too.',
  },
  'deletes old copies once an hour': {
    edit: [
      [
        DELETES,
        "this.state.shards[shard].status = 'absent';\n      this.setTimer('sweep', 3_600_000);",
      ],
      ['?? this.state;', "?? this.state;\n    this.setTimer('sweep', 3_600_000);"],
      [
        FIRST_HANDLER,
        `  override timeout(timer: string): void {
    if (timer !== 'sweep') return super.timeout(timer);
    for (const each of Object.values(this.state.shards)) if (each.status === 'absent') each.data = noData();
    this.save();
  }

${FIRST_HANDLER}`,
      ],
    ],
    breaks: 'drop',
    breaksNoOther: true,
    lesson: "That's safe, but the operator who moves a shard off a full disk needs the space now.",
  },
});
