import { mistakes } from '#harness';

export default mistakes({
  // ── Own events (IR1) ─────────────────────────────────────────────────────────────────────────
  'hands out the clock itself': {
    edit: [
      'this.time += 1;\n    return { time: this.time, process: this.process };',
      'this.time += 1;\n    return this;',
    ],
    breaks: 'own-events',
    lesson:
      'When the clock moves on, all the timestamps that you returned earlier change with it. Return a copy.',
  },
  'does not count the sending': {
    edit: ['return this.tick();', 'return { time: this.time, process: this.process };'],
    breaks: 'sending-is-an-event',
    lesson:
      'Sending a message is an event, too, so it needs a later time than the event before it.',
  },
  'stamps its work, then counts': {
    edit: [
      'this.time += 1;\n    return { time: this.time, process: this.process };',
      'return { time: this.time++, process: this.process };',
    ],
    breaks: 'clock-condition',
    bet: 'In `tick`, return the old time, and count up afterwards. Which guarantee breaks?',
    lesson:
      'This looks right until a letter arrives. Then the next event gets the same time as reading the letter.',
  },
  'shares one counter among all clocks': {
    edit: [
      ['export class LamportClock {', 'let now = 0;\nexport class LamportClock {'],
      ['  time = 0;', '  get time() { return now; }\n  set time(time) { now = time; }'],
    ],
    breaks: 'no-shared-clock',
    lesson:
      "Processes on different machines can't share a counter. A clock only knows its own events and the messages that arrived.",
  },

  // ── Receipts (IR2b) ──────────────────────────────────────────────────────────────────────────
  'takes the later of the two times, and adds nothing': {
    classic: true,
    edit: ['Math.max(this.time, remote.time) + 1', 'Math.max(this.time, remote.time)'],
    breaks: 'clock-condition',
    bet: 'In `receive`, set the clock to the later of the two times, and add nothing. Which guarantee breaks?',
    lesson: 'Reading a letter has to be later than writing it, so the same time is not enough.',
  },
  'takes the time in the message, plus one': {
    classic: true,
    edit: ['Math.max(this.time, remote.time) + 1', 'remote.time + 1'],
    breaks: 'letters-move-clocks',
    lesson:
      'If the sender is behind, this turns the clock back. The new time has to be later than both.',
    switch: {
      title: 'Never go back',
      rank: 2,
      step: 3,
      isPuzzle: true,
      flaw: "A city that reads a letter goes by the letter's time, and forgets its own.",
      rule: "A city's own events happen one after another, so its clock must never go back.",
      hint: "What happens to a busy city's clock when a letter arrives from a city that has done very little?",
      win: [
        'athens writes',
        'byzantium works',
        'byzantium works',
        'byzantium works',
        'athens → byzantium letter',
      ],
    },
  },
  'counts the arrival, but ignores the time in the letter': {
    edit: ['Math.max(this.time, remote.time) + 1', 'this.time + 1'],
    breaks: 'letters-move-clocks',
    keeps: ['total-order'],
    lesson: 'If the sender is ahead, the letter seems to be read before it was written.',
    switch: {
      title: 'Read after writing',
      rank: 1,
      step: 3,
      isPuzzle: true,
      flaw: 'A city that reads a letter ignores the time in it.',
      rule: "A letter is read after it's written, so reading it has to get a later time than writing it.",
      hint: 'Let one city get ahead of another before it writes to it.',
      win: ['athens works', 'athens writes', 'athens → byzantium letter'],
    },
  },
  'ignores a letter from the past': {
    edit: [
      'this.time = Math.max(this.time, remote.time) + 1;',
      'if (remote.time >= this.time) this.time = remote.time + 1;',
    ],
    breaks: 'clock-condition',
    bet: "In `receive`, leave the clock alone if it's already ahead of the letter. Which guarantee breaks?",
    lesson: 'The clock is already ahead of the letter, but reading it is still an event.',
  },
  'forgets when it read the letter': {
    edit: [
      'this.time = Math.max(this.time, remote.time) + 1;\n    return { time: this.time,',
      'const time = Math.max(this.time, remote.time) + 1;\n    return { time,',
    ],
    breaks: 'clock-condition',
    lesson:
      'The next event has to be later than reading the letter, so the clock has to keep that time.',
  },
  'puts the name of the sender into the timestamp': {
    edit: [
      '+ 1;\n    return { time: this.time, process: this.process }',
      '+ 1;\n    return { time: this.time, process: remote.process }',
    ],
    breaks: 'letters-move-clocks',
    lesson:
      'A time and a process together identify an event. With the name of the sender, two events can get the same timestamp.',
  },

  // ── The relation ⇒ ───────────────────────────────────────────────────────────────────────────
  'returns 0 for equal times': {
    edit: ['a.process < b.process ? -1 : 1', '0'],
    breaks: 'total-order',
    lesson:
      'Two processes often reach the same time. If nothing breaks the tie, everybody may put the two events in a different order.',
  },
  'puts an event after itself': {
    edit: ['if (a.process === b.process) return 0;', ''],
    breaks: 'total-order',
    lesson: 'The same time at the same process is the same event, so neither comes first.',
  },
  'compares times as text': {
    edit: ['a.time - b.time', 'String(a.time).localeCompare(String(b.time))'],
    breaks: 'total-order',
    lesson: 'As text, 10 comes before 9. You only notice once a clock has two digits.',
  },
  'takes Athens and athens for the same city': {
    edit: [
      'return a.process < b.process ? -1 : 1;',
      "return a.process.localeCompare(b.process, 'en', { sensitivity: 'base' });",
    ],
    breaks: 'total-order',
    lesson:
      'They look alike to people, but they are two processes. So their events need an order, too.',
  },
  'returns only 0 or 1': {
    edit: ['a.time - b.time', 'Number(a.time > b.time)'],
    breaks: 'total-order',
    lesson:
      'There are three answers: before, after, and the same event. If one is missing, sorting goes wrong.',
  },
  'begins again after 255': {
    edit: ['    this.time += 1;\n', '    this.time = (this.time + 1) % 256;\n'],
    breaks: 'own-events',
    lesson:
      'A clock that begins again puts what happens now before everything that happened already.',
  },
  'keeps its time in 32 bits': {
    needs: 'a letter with a time above two billion',
    edit: ['Math.max(this.time, remote.time) + 1;', '(Math.max(this.time, remote.time) + 1) | 0;'],
    breaks: 'letters-move-clocks',
    isUnsafe: true,
    lesson: 'A clock only grows. In 32 bits, it becomes negative after two billion.',
  },
  'does not count letters to itself': {
    edit: [
      'this.time = Math.max(this.time, remote.time) + 1;',
      'if (remote.process !== this.process) this.time = Math.max(this.time, remote.time) + 1;',
    ],
    breaks: 'letters-move-clocks',
    lesson: 'Reading a letter is an event, whoever wrote it.',
  },
  'compares only the beginnings of names': {
    edit: ['a.process === b.process', 'a.process.slice(0, 3) === b.process.slice(0, 3)'],
    breaks: 'total-order',
    lesson:
      'Only the whole name tells two processes apart. A part of it or a hash can be the same.',
  },
  'knows an event by its name and time, glued together': {
    edit: [
      'if (a.time !== b.time) return',
      'if (a.process + a.time === b.process + b.time) return 0;\n  if (a.time !== b.time) return',
    ],
    breaks: 'total-order',
    lesson: "n11 at time 1 and n1 at time 11 both become 'n111'. Compare the two parts separately.",
  },
});
