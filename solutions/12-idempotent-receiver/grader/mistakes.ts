import { mistakes } from '#harness';

const STATE = 'done: {} as Record<string, Done>,';

const HANDLES = `const request = \`\${client} \${seq}\`;
    const before = this.state.done[request];
    if (before !== undefined) return before.reply;
    const reply = this.add(command);
    this.state.done[request] = { reply, at };
    return reply;`;

const EXPIRES = `for (const [request, done] of Object.entries(this.state.done)) {
      if (at - done.at > sessionMs) delete this.state.done[request];
    }`;

const S1_TAKES_A_PAYMENT = [
  'alice pays 10',
  'alice → s1 request',
  's1 → log append',
  'log → s1 entry',
];
const S1_TAKES_THE_NEXT_REQUEST = ['alice → s1 request 2', 's1 → log append 2', 'log → s1 entry 2'];

export default mistakes({
  'carries out whatever comes': {
    edit: ['if (before !== undefined) return before.reply;\n', ''],
    breaks: 'once',
    lesson:
      "A retry looks like a new request, unless you remember what you've done. Messages arrive at least once, so the receiver has to count.",
    switch: {
      title: 'Recognise a repeat',
      rank: 1,
      step: 1,
      flaw: 'A server carries out a request again each time it arrives.',
      rule: 'A server recognises a repeated request and changes nothing, because a client that hears no reply has to ask again.',
      hint: 'A server carries out a request once it comes back from the log. What would Alice do if she never got the reply?',
      win: [...S1_TAKES_A_PAYMENT, 'alice repeats request 1 at s1', ...S1_TAKES_THE_NEXT_REQUEST],
    },
  },
  'remembers the request, but not the reply': {
    classic: true,
    edit: [
      'if (before !== undefined) return before.reply;',
      'if (before !== undefined) return this.state.balance;',
    ],
    breaks: 'once',
    bet: "When a request comes again, reply with the current balance instead of the old reply. It's newer, after all. Which guarantee does that break?",
    lesson:
      'The client asks again because it never got the first reply. Any other one tells it about a moment that has nothing to do with its request.',
  },
  'does not reply to a retry': {
    edit: [
      'if (before !== undefined) return before.reply;',
      'if (before !== undefined) return undefined as never;',
    ],
    breaks: 'once',
    lesson: 'A client that asks again is still waiting. If it gets no reply, it asks forever.',
  },
  'takes 0 for no reply': {
    edit: [
      'if (before !== undefined) return before.reply;',
      'if (before?.reply) return before.reply;',
    ],
    breaks: 'once',
    lesson: "0 is a reply, too. Ask whether there is one, not whether it's truthy.",
  },
  'marks a request as done before it carries it out': {
    edit: [
      HANDLES,
      `const request = \`\${client} \${seq}\`;
    this.state.done[request] ??= { reply: this.state.balance, at };
    const before = this.state.done[request];
    if (before !== undefined) return before.reply;
    return this.add(command);`,
    ],
    breaks: 'once',
    lesson: "It finds its own mark, and thinks that it's already done.",
  },
  'remembers the balance from before': {
    edit: [
      'const reply = this.add(command);\n    this.state.done[request] = { reply, at };\n    return reply;',
      'this.state.done[request] = { reply: this.state.balance, at };\n    return this.add(command);',
    ],
    breaks: 'once',
    lesson: 'Carry out the request first. Only then is there a reply to remember.',
  },
  'recognises a request by its amount': {
    edit: [`\`\${client} \${seq}\``, `\`\${client} \${command}\``],
    breaks: 'once',
    lesson:
      'Somebody may really want to pay 10 twice. Only the number tells a retry from a new request.',
    switch: {
      title: 'Tell payments apart',
      rank: 2,
      step: 1,
      isPuzzle: true,
      flaw: 'A server mistakes any payment of the same amount for a repeat.',
      rule: 'Every new payment has to count, even if it looks just like an earlier one.',
      hint: 'A balance can also be too low. What if Alice really wants to pay twice?',
      win: [...S1_TAKES_A_PAYMENT, 'alice pays another 10', ...S1_TAKES_THE_NEXT_REQUEST],
    },
  },
  'remembers one request of all clients': {
    edit: [
      'this.state.done[request] = { reply, at };',
      'this.state.done = { [request]: { reply, at } };',
    ],
    breaks: 'once',
    lesson: "A new client isn't a reason to forget the others. They may still ask again.",
  },
  'knows requests by their number only': {
    classic: true,
    edit: [`\`\${client} \${seq}\``, `\`\${seq}\``],
    breaks: 'own-numbers',
    bet: "Every request has a number. So look it up by that number, and don't care whose it is. Who will notice first?",
    lesson: "Both alice and bob begin with 1. A request's name is its client and its number.",
  },
  'joins names and numbers without a space': {
    edit: [`\`\${client} \${seq}\``, `\`\${client}\${seq}\``],
    breaks: 'own-numbers',
    lesson: "kiosk1's request 11 and kiosk11's request 1 both become 'kiosk111'.",
  },
  'joins numbers and names without a space': {
    edit: [`\`\${client} \${seq}\``, `\`\${seq}\${client}\``],
    breaks: 'own-numbers',
    lesson: "kiosk's request 11 and 1kiosk's request 1 both become '11kiosk'.",
  },
  'remembers only the last request': {
    classic: true,
    edit: [
      'this.state.done[request] = { reply, at };',
      `for (const other of Object.keys(this.state.done)) {
      if (other.startsWith(\`\${client} \`)) delete this.state.done[other];
    }
    this.state.done[request] = { reply, at };`,
    ],
    breaks: 'any-order',
    bet: "Save memory: keep only the reply to each client's latest request. When does that go wrong?",
    lesson:
      "That's enough for a client that waits for each reply before it asks for more. This one doesn't wait.",
  },
  'skips numbers below the last one': {
    edit: [
      'if (before !== undefined) return before.reply;',
      `if (before !== undefined) return before.reply;
    const own = Object.keys(this.state.done).filter((other) => other.startsWith(\`\${client} \`));
    const last = Math.max(0, ...own.map((other) => Number(other.split(' ')[1])));
    if (seq < last) return this.state.balance;`,
    ],
    breaks: 'any-order',
    lesson:
      'A lower number may be late, and not old. Its request was overtaken, and nobody has carried it out yet.',
  },
  'keeps only the last ten replies': {
    edit: [
      'this.state.done[request] = { reply, at };',
      `this.state.done[request] = { reply, at };
    delete this.state.done[\`\${client} \${seq - 10}\`];`,
    ],
    breaks: 'any-order',
    lesson:
      "Nobody promised that a client has at most ten requests under way. Only time tells when it won't ask again.",
  },
  'keeps its replies in a field': {
    classic: true,
    edit: [
      [
        '  state = {\n    balance: 0,\n    done: {} as Record<string, Done>,\n  };',
        '  done: Record<string, Done> = {};\n  state = {\n    balance: 0,\n  };',
      ],
      ['= this.state.done[request];', '= this.done[request];'],
      ['this.state.done[request] = {', 'this.done[request] = {'],
      ['Object.entries(this.state.done)', 'Object.entries(this.done)'],
      ['delete this.state.done[request]', 'delete this.done[request]'],
    ],
    breaks: 'survives-a-crash',
    bet: 'Keep the replies in a field of their own, next to `state`. All servers handle the same log, so they all have the same replies. Or do they?',
    lesson:
      "After a restart, the balance is back, but the replies aren't. So this server carries out a retry that all others recognise.",
    switch: {
      title: 'Save your replies',
      rank: 3,
      step: 1,
      flaw: 'In a restart, a server forgets which requests it has carried out.',
      rule: 'A server saves its replies together with the balance, so that it still recognises a repeat after a restart.',
      hint: 'Let a server count a payment, and make it forget that before Alice repeats her request.',
      win: [
        ...S1_TAKES_A_PAYMENT,
        's1 crashes',
        's1 restarts',
        'alice repeats request 1 at s1',
        ...S1_TAKES_THE_NEXT_REQUEST,
      ],
    },
  },
  'keeps its replies in a file of their own': {
    edit: [
      ['const before = this.state.done[request];', 'const before = this.disk.read<Done>(request);'],
      [
        'this.state.done[request] = { reply, at };',
        'this.disk.write(request, { reply, at });\n    this.disk.flush();',
      ],
    ],
    breaks: 'new-leader',
    lesson:
      'It crashed after it had saved the reply, and before the balance was saved. Now it thinks that the request is done. Save both together, or neither.',
  },
  'keeps its replies in a file, and does not flush': {
    edit: [
      ['const before = this.state.done[request];', 'const before = this.disk.read<Done>(request);'],
      ['this.state.done[request] = { reply, at };', 'this.disk.write(request, { reply, at });'],
    ],
    breaks: 'every-order',
    lesson:
      'Without a flush, a crash may lose the reply, or keep it and lose the balance. Only data that you save together stays together.',
  },
  'carries out a request only if it adds something': {
    edit: [
      'const reply = this.add(command);',
      'if (!command) return 0;\n    const reply = this.add(command);',
    ],
    breaks: 'once',
    lesson: 'Adding nothing is a request like any other, and its client waits for the balance.',
  },

  // ── But not forever ──────────────────────────────────────────────────────────────────────────
  'never forgets': {
    edit: ['if (at - done.at > sessionMs) delete this.state.done[request];', ''],
    breaks: 'forgets',
    breaksNoOther: true,
    isUnsafe: false,
    lesson: 'Clients come and go, but their replies stay. Some day the disk is full.',
  },
  'forgets a client only when it comes back': {
    edit: [
      [EXPIRES, ''],
      [
        'const before = this.state',
        `for (const [other, done] of Object.entries(this.state.done)) {
      const isOwn = other.startsWith(\`\${client} \`);
      if (isOwn && at - done.at > sessionMs) delete this.state.done[other];
    }
    const before = this.state`,
      ],
    ],
    breaks: 'forgets',
    lesson: 'Most clients that fall silent never come back, so nobody cleans up after them.',
  },
  'keeps all replies to a client that is still there': {
    edit: [
      [STATE, 'sessions: {} as Record<string, { at: number; replies: Record<number, number> }>,'],
      [
        HANDLES,
        `const session = (this.state.sessions[client] ??= { at, replies: {} });
    session.at = at;
    return (session.replies[seq] ??= this.add(command));`,
      ],
      [
        EXPIRES,
        `for (const [client, session] of Object.entries(this.state.sessions)) {
      if (at - session.at > sessionMs) delete this.state.sessions[client];
    }`,
      ],
    ],
    breaks: 'forgets',
    lesson:
      'A cash desk is busy all day. It needs the reply to its last payments, and not to the first one of the morning.',
  },
  'removes from the list that it goes through': {
    edit: [
      [STATE, 'done: [] as (Done & { request: string })[],'],
      [
        'this.state.done[request];\n    if',
        'this.state.done.find((each) => each.request === request);\n    if',
      ],
      [
        'this.state.done[request] = { reply, at };',
        'this.state.done.push({ request, reply, at });',
      ],
      [
        EXPIRES,
        `this.state.done.forEach((done, i) => {
      if (at - done.at > sessionMs) this.state.done.splice(i, 1);
    });`,
      ],
    ],
    breaks: 'forgets',
    lesson:
      'After splice, the next one has moved to this place, and the loop goes on after it. If many requests are old at the same time, half of them stay.',
  },
  'forgets all requests that begin like an old one': {
    edit: [
      'delete this.state.done[request];',
      `{
        for (const other of Object.keys(this.state.done)) {
          if (other.startsWith(request)) delete this.state.done[other];
        }
      }`,
    ],
    breaks: 'forgets',
    lesson: "'alice 10' begins with 'alice 1', but it's another request, and a young one.",
  },
  'compares times as text': {
    edit: [
      'if (at - done.at > sessionMs)',
      "if (String(done.at).padStart(4, '0') < String(at - sessionMs).padStart(4, '0'))",
    ],
    breaks: 'forgets',
    lesson:
      "As text, '9500' comes after '10500'. So what was there before the tenth second stays for a long time.",
  },
  'keeps the names of all clients': {
    edit: [
      [STATE, 'clients: {} as Record<string, Record<number, Done>>,'],
      [
        HANDLES,
        `const own = (this.state.clients[client] ??= {});
    return (own[seq] ??= { reply: this.add(command), at }).reply;`,
      ],
      [
        EXPIRES,
        `for (const own of Object.values(this.state.clients)) {
      for (const [seq, done] of Object.entries(own)) {
        if (at - done.at > sessionMs) delete own[Number(seq)];
      }
    }`,
      ],
    ],
    breaks: 'forgets',
    lesson:
      'An empty list is small, but there is one for everybody who ever paid. Remove the client with its last request.',
  },
  'forgets everybody as soon as one is gone': {
    edit: ['delete this.state.done[request];', 'this.state.done = {};'],
    breaks: 'forgets',
    lesson: 'One request that is old says nothing about the others.',
  },
  'forgets everybody once a second': {
    edit: ['if (at - done.at > sessionMs) delete', 'if (at > 0) delete'],
    breaks: 'forgets',
    lesson: 'A client that asked just now may still ask again.',
  },
  "measures from a client's first request": {
    edit: [
      [STATE, `${STATE}\n    firstSeen: {} as Record<string, number>,`],
      [
        'const reply = this.add(command);',
        'const first = (this.state.firstSeen[client] ??= at);\n    const reply = this.add(command);',
      ],
      ['= { reply, at };', '= { reply, at: first };'],
    ],
    breaks: 'forgets',
    lesson: 'Each request has its own second in which it may come again.',
  },

  // ── At the same place in the log ─────────────────────────────────────────────────────────────
  'keeps the time of a request in a field': {
    classic: true,
    edit: [
      ['  /** TODO 1', '  times: Record<string, number> = {};\n\n  /** TODO 1'],
      [
        'const reply = this.add(command);',
        'this.times[request] = at;\n    const reply = this.add(command);',
      ],
      ['at - done.at > sessionMs', 'at - (this.times[request] ?? 0) > sessionMs'],
    ],
    breaks: 'same-time',
    lesson:
      "After a restart, it doesn't know how old anything is, so it forgets it all. Whatever decides about `state` has to be in `state`.",
  },
  'cleans up every other time': {
    edit: [
      ['  /** TODO 1', '  calls = 0;\n\n  /** TODO 1'],
      [EXPIRES, `if (++this.calls % 2 === 1) return;\n    ${EXPIRES}`],
    ],
    breaks: 'same-time',
    lesson:
      "The counter starts again with each restart. From then on, this server cleans up when the others don't, and a late copy counts on some of them only.",
  },
  'writes down the time on its own clock': {
    edit: [
      'this.state.done[request] = { reply, at };',
      'this.state.done[request] = { reply, at: this.now() };',
    ],
    breaks: 'same-time',
    lesson:
      "It compares its own time with the log's. If its clock is behind, every request seems to be old.",
  },
  'forgets only what is on disk': {
    edit: [
      ['  /** TODO 1', '  cache: Record<string, Done> = {};\n\n  /** TODO 1'],
      ['= this.state.done[request];', '= this.cache[request] ?? this.state.done[request];'],
      [
        'this.state.done[request] = { reply, at };',
        'this.cache[request] = this.state.done[request] = { reply, at };',
      ],
    ],
    breaks: 'same-time',
    lesson:
      'Its cache still knows a late copy, until it restarts. So what happens depends on who restarted, and the balances differ.',
  },
  'forgets by its own clock': {
    classic: true,
    edit: ['if (at - done.at > sessionMs)', 'if (this.now() - done.at > sessionMs)'],
    breaks: 'same-time',
    bet: "In step 2, let each server forget a request when it's a second old by `this.now()`. Clocks are only a little off, aren't they?",
    lesson:
      'Each server forgets at another place in the log. If a retry comes in between, one of them carries it out again, and their balances differ for good.',
  },
  'drops the replies of yesterday when it starts': {
    edit: [
      EXPIRES,
      `${EXPIRES}
  }

  override start(): void {
    for (const [request, done] of Object.entries(this.state.done)) {
      if (this.now() - done.at > 86_400_000) delete this.state.done[request];
    }`,
    ],
    breaks: 'same-time',
    needs: 'a server that is down for days, and has missed a retry',
    lesson:
      'A server that was down goes on where it stopped in the log. The retries that it missed are still ahead of it, however long ago they were sent.',
  },
  'forgets with a timer': {
    edit: [
      [
        '  /** TODO 2',
        `  override timeout(request: string): void {
    delete this.state.done[request];
  }

  /** TODO 2`,
      ],
      [
        'const reply = this.add(command);',
        'this.setTimer(request, sessionMs);\n    const reply = this.add(command);',
      ],
    ],
    breaks: 'same-time',
    lesson:
      "A timer runs by the server's own clock, and a restart stops it. So each server forgets at another place in the log.",
  },
  'forgets after a third of a session': {
    edit: ['at - done.at > sessionMs', 'at - done.at > sessionMs / 3'],
    breaks: 'forgets',
    lesson: 'A client may ask again for half a second.',
  },
  'forgets the lower numbers with an old request': {
    edit: [
      'delete this.state.done[request];',
      `{
        const [client, seq] = request.split(/ (?=\\d+$)/);
        for (const other of Object.keys(this.state.done)) {
          if (other.startsWith(client + ' ') && Number(other.split(' ').at(-1)) <= Number(seq)) delete this.state.done[other];
        }
      }`,
    ],
    breaks: 'forgets',
    lesson: 'A lower number can be younger, because requests overtake each other.',
  },
  'takes the time 0 for no time': {
    edit: ['at - done.at > sessionMs', 'done.at && at - done.at > sessionMs'],
    breaks: 'forgets',
    lesson: '0 is a time like any other, so that request has to go as well.',
  },
  'takes -1 for no reply': {
    edit: ['if (before !== undefined)', 'if (before !== undefined && before.reply !== -1)'],
    breaks: 'any-order',
    lesson: 'Any number can be a balance, so none of them can stand for "no reply yet".',
  },
  'keeps at most a thousand replies': {
    edit: [
      'const reply = this.add(command);',
      `const all = Object.keys(this.state.done);
    if (all.length >= 1_000) delete this.state.done[all[0] as string];
    const reply = this.add(command);`,
    ],
    breaks: 'forgets',
    needs: 'a thousand other requests between a request and its copy',
    lesson: 'In a rush, even the oldest reply is young. Only time tells when it can go.',
  },
  'removes at most a thousand requests at a time': {
    edit: ['Object.entries(this.state.done)', 'Object.entries(this.state.done).slice(0, 1_000)'],
    breaks: 'forgets',
    needs: 'thousands of requests that get old at the same time',
    lesson: 'If more than that come each second, it never catches up.',
  },
  'cleans up only after a new request': {
    edit: [
      [STATE, `${STATE}\n    hasNews: false,`],
      [
        'const reply = this.add(command);',
        'this.state.hasNews = true;\n    const reply = this.add(command);',
      ],
      [
        EXPIRES,
        `if (!this.state.hasNews) return;\n    this.state.hasNews = false;\n    ${EXPIRES}`,
      ],
    ],
    breaks: 'forgets',
    lesson: 'Requests get older even if nothing new comes.',
  },
  'rounds the replies that it saves': {
    edit: ['= { reply, at };', '= { reply: Number(reply.toFixed(6)), at };'],
    breaks: 'any-order',
    lesson: 'A retry gets the very same reply, down to the last decimal.',
  },
  'keeps 32 bits of a number': {
    edit: [`\${client} \${seq}`, `\${client} \${seq >>> 0}`],
    breaks: 'any-order',
    lesson: 'Two numbers that end in the same bits are still two requests.',
  },
  'takes a late request 1 for a client that has restarted': {
    edit: [
      'const reply = this.add(command);',
      `const own = Object.keys(this.state.done).filter((other) => other.startsWith(client + ' '));
    if (seq === 1 && own.length >= 10) for (const other of own) delete this.state.done[other];
    const reply = this.add(command);`,
    ],
    breaks: 'any-order',
    lesson: 'Request 1 was only overtaken. The client may still repeat all the others.',
  },
  'stops cleaning up at the first young request': {
    edit: [
      [
        'return before.reply;',
        '{\n      this.state.done[request] = { ...before, at };\n      return before.reply;\n    }',
      ],
      [
        'if (at - done.at > sessionMs) delete',
        'if (at - done.at <= sessionMs) break;\n      delete',
      ],
    ],
    breaks: 'forgets',
    lesson:
      'A copy makes a request young again, but it keeps its place. So older ones come after it.',
  },
  'cleans up in the order of numbers, up to the first young request of each client': {
    edit: [
      EXPIRES,
      `const seqOf = (request: string) => Number(request.split(' ').at(-1));
    const all = Object.entries(this.state.done).toSorted(([a], [b]) => seqOf(a) - seqOf(b));
    const finished = new Set<string>();
    for (const [request, done] of all) {
      const client = request.slice(0, request.lastIndexOf(' '));
      if (at - done.at <= sessionMs) finished.add(client);
      if (!finished.has(client)) delete this.state.done[request];
    }`,
    ],
    breaks: 'forgets',
    lesson:
      'Requests overtake each other, so an old one can have a higher number. Beware: an object lists keys that are whole numbers in ascending order, not by age.',
  },
  'skips a clean-up that comes soon after the last one': {
    edit: [
      ['  /** TODO 1', '  cleanedAt = -Infinity;\n\n  /** TODO 1'],
      [EXPIRES, `if (at - this.cleanedAt < 100) return;\n    this.cleanedAt = at;\n    ${EXPIRES}`],
    ],
    breaks: 'same-time',
    lesson:
      "A server that has restarted doesn't know when it last cleaned up. So it cleans up, and the others don't.",
  },
  'keeps 32 bits of a number when it cleans up': {
    edit: [
      'delete this.state.done[request];',
      'delete this.state.done[request.replace(/\\d+$/, (seq) => String(Number(seq) | 0))];',
    ],
    breaks: 'forgets',
    lesson: '`| 0` turns a large number into another one. Delete the very key that you found.',
  },
  'replies to a retry with its last reply to anybody': {
    edit: [
      [STATE, `${STATE}\n    last: 0,`],
      ['return before.reply;', 'return this.state.last;'],
      ['const reply = this.add(command);', 'const reply = (this.state.last = this.add(command));'],
    ],
    breaks: 'every-order',
    lesson: 'Other requests can come between a request and its retry. Keep a reply for each.',
  },
  'answers a late copy with the current balance': {
    edit: [
      'return before.reply;',
      'return at - before.at > sessionMs / 2 ? this.state.balance : before.reply;',
    ],
    breaks: 'same-time',
    lesson:
      "A late copy counts again, or it gets the old reply. This reply says that it has just counted, and it hasn't.",
  },
  'skips a request that is old by its own clock': {
    needs: 'a server that is down for a minute',
    edit: [
      'const reply = this.add(command);',
      'if (this.now() - at > 60_000) return this.state.balance;\n    const reply = this.add(command);',
    ],
    breaks: 'same-time',
    lesson:
      'Its client has stopped waiting, but the other servers have carried it out. A server that catches up has to do the same.',
  },
});
