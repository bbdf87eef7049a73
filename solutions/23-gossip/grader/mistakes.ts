import { mistakes } from '#harness';

const ROUND = 'const ROUND_MS = 80;';
const STARTS = "this.setTimer('round', ROUND_MS * this.random());";
const GOES_ON = "this.setTimer('round', ROUND_MS);";
const TELLS = 'this.append(this.ownLog, [n]);';
const PEER = 'this.peers[Math.floor(this.random() * this.peers.length)]!';
const ANSWERS = "if (tails.length > 0) this.send(peer, { type: 'news', tails });";
const LEARNS = 'for (const n of numbers) this.known.add(n);';
const SENDS_TO_ALL = `const index = this.logs.get(this.ownLog)?.length ?? 0;
    ${TELLS}
    for (const peer of this.peers) this.send(peer, { type: 'news', tails: [[this.ownLog, index, [n]]] });`;

export default mistakes({
  'sends each number to all, once': {
    edit: [
      [STARTS, ''],
      [TELLS, SENDS_TO_ALL],
    ],
    breaks: 'loss',
    lesson:
      'One lost message is enough. Either the sender has to repeat it, or the receiver has to ask.',
  },
  'never answers': {
    edit: [ANSWERS, ''],
    breaks: 'loss',
    lesson: 'A pull only says what its sender has. The numbers travel in the answer.',
  },
  'learns the indexes instead of the numbers': {
    edit: [LEARNS, 'for (const n in numbers) this.known.add(Number(n));'],
    breaks: 'loss',
    lesson: 'for … in goes through the keys of an array, and for … of through its values.',
  },
  'appends a repeated answer again': {
    edit: ['numbers.slice(length - index)', 'numbers'],
    breaks: 'loss',
    lesson:
      "A set doesn't mind duplicates, but a log does. Its length now claims a number that the server never got.",
  },
  'answers each pull with pulls': {
    edit: [ANSWERS, `${ANSWERS}\n    this.pull();\n    this.pull();`],
    breaks: 'loss',
    lesson:
      'If each message causes two more, their number doubles with every hop. Let a timer set the pace.',
  },
  'sets a timer of 0 ms again and again': {
    edit: [
      ['this.pull();', "if (timer === 'round') this.pull();"],
      [GOES_ON, "this.setTimer('poll', 0);"],
    ],
    breaks: 'loss',
    lesson: "That's a busy loop. No time passes, so no message ever arrives.",
  },
  'stops when it has heard nothing new for five seconds': {
    edit: [
      ["private ownLog = '';", "private ownLog = '';\n  private newsAt = 0;"],
      [LEARNS, `${LEARNS}\n    this.newsAt = this.now();`],
      [GOES_ON, `if (this.now() < this.newsAt + 5_000) ${GOES_ON}`],
    ],
    breaks: 'partition',
    keeps: ['loss'],
    lesson:
      'Silence can mean that all agree, or that the network is down. A partition can outlast any number of tries.',
  },
  'writes a peer off when it is silent for the second time': {
    edit: [
      [
        "private ownLog = '';",
        "private ownLog = '';\n  private heardAt: Record<string, number> = {};\n  private outages: Record<string, number> = {};",
      ],
      [
        'const gossip = message as Gossip;',
        `if (this.now() > (this.heardAt[from] ?? 0) + 10_000) this.outages[from] = (this.outages[from] ?? 0) + 1;
    this.heardAt[from] = this.now();
    if (this.outages[from] > 1) return;
    const gossip = message as Gossip;`,
      ],
    ],
    breaks: 'partition',
    keeps: ['loss'],
    lesson:
      'A link can fail any number of times. A peer that keeps failing may be asked less often, but never be dropped.',
  },
  'passes on only its own numbers': {
    edit: ['if (index < log.length)', 'if (name === this.ownLog && index < log.length)'],
    breaks: 'death',
    keeps: ['loss', 'partition'],
    classic: true,
    lesson:
      'The first server can die when it has reached only some of the others. Each server that knows a number has to pass it on.',
  },
  'asks only the next server in a ring': {
    edit: [PEER, 'this.peers[this.everyone.indexOf(this.id) % this.peers.length]!'],
    breaks: 'death',
    bet: 'Each server only ever asks the next one in a ring. Which level is the first to fail?',
    lesson: 'With one path between two servers, each server on it is a single point of failure.',
  },
  'counts from 0 again after a restart': {
    edit: ['this.beginLog();', 'this.ownLog = this.id;'],
    breaks: 'restart',
    keeps: ['loss', 'partition', 'death'],
    bet: 'A server counts the numbers that clients tell it, and begins at 0 again after a restart. What goes wrong?',
    lesson:
      'Two numbers get the same place in the same log. The version vectors are equal, so no server asks for the other number.',
  },
  "doesn't flush its generation": {
    edit: ['this.disk.flush();', ''],
    breaks: 'restart',
    lesson: 'The crash takes the generation, so the server uses the name of its old log again.',
  },
  'appends an answer that leaves a gap': {
    edit: [
      'if (index <= length) this.append(name, numbers.slice(length - index));',
      'this.append(name, numbers.slice(Math.max(0, length - index)));',
    ],
    breaks: 'restart',
    keeps: ['loss', 'partition', 'death'],
    lesson:
      'A message can outlive a restart. This answer fits the log of an earlier life, so its numbers land in the wrong places.',
  },
  'answers with at most the last hundred numbers': {
    edit: [
      'const index = has[name] ?? 0;',
      'const index = Math.max(has[name] ?? 0, log.length - 100);',
    ],
    breaks: 'restart',
    lesson:
      'Under load, a fault leaves a server far behind. To limit a message, send the oldest part of what it lacks.',
  },
  'offers only the logs that grew in the last minute': {
    edit: [
      [
        "private ownLog = '';",
        "private ownLog = '';\n  private grewAt = new Map<string, number>();",
      ],
      [LEARNS, `${LEARNS}\n    this.grewAt.set(name, this.now());`],
      [
        'if (index < log.length)',
        'if (index < log.length && this.now() < this.grewAt.get(name)! + 60_000)',
      ],
    ],
    breaks: 'restart',
    keeps: ['loss', 'partition', 'death'],
    lesson:
      'A server can lack a number of any age. A rumour may die out, but anti-entropy has to cover all the data.',
  },
  'also sends each number to all at once': {
    edit: [TELLS, SENDS_TO_ALL],
    breaks: 'twenty-servers',
    lesson:
      'Nineteen servers need each number. With fewer messages than that, a message has to carry several numbers.',
  },
  'pulls four times a second': {
    edit: [ROUND, 'const ROUND_MS = 250;'],
    breaks: 'twenty-servers',
    lesson:
      'News needs about six rounds to reach twenty servers. Longer rounds save messages, and cost latency.',
  },
  'has only three neighbours': {
    edit: [
      [ROUND, 'const ROUND_MS = 40;'],
      [
        PEER,
        'this.everyone.at((this.everyone.indexOf(this.id) + [1, -1, 10][Math.floor(this.random() * 3)]!) % this.everyone.length)!',
      ],
    ],
    breaks: 'twenty-servers',
    lesson: 'When all three die, the server is cut off, although the network is fine.',
  },
  'sends all that it knows': {
    edit: ['const index = has[name] ?? 0;', 'const index = 0;'],
    breaks: 'one-minute',
    breaksNoOther: true,
    classic: true,
    bet: 'Each answer carries all the numbers that its sender knows. How many levels does that pass?',
    lesson:
      'It survives every fault, but its cost grows with the history. Find out what the other server lacks, and send only that.',
  },
  'writes all that it knows in each round': {
    edit: ['this.pull();', "this.pull();\n    this.disk.write('known', [...this.known]);"],
    breaks: 'one-minute',
    lesson:
      'Each write is larger than the one before. Append what is new, or let the other servers be the backup.',
  },
});
