// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'only writes to disk before it sends',
    mistakes: [
      'frees its vote, but not on disk',
      'votes first and saves it later',
      "doesn't save a higher term",
    ],
    because:
      'Its `persist` does nothing, because `send` saves the term and the vote before any message can show them.',
  },
  {
    design: 'never stops its election timer',
    mistakes: ["steps down but doesn't wait for a leader"],
    because:
      'A leader restarts its timer with each of its own heartbeats, so the timer is already running when it steps down.',
  },
  {
    design: 'never saves its vote',
    mistakes: ['frees its vote, but not on disk', 'votes first and saves it later'],
    because:
      'No vote is ever on its disk, and after a crash it leaves the term in which it may have voted.',
  },
  {
    design: 'never saves its vote',
    mistakes: ['steps down into a term that it never saves'],
    because:
      'The unsaved term is only one above the saved one, so a restart begins that very term. A vote in it would have saved it.',
  },
  {
    design: 'holds its messages back',
    mistakes: ['votes first and saves it later'],
    because:
      'The yes waits in the outbox until the next flush, and by then the vote has been written.',
  },
  {
    design: 'ignores old requests',
    mistakes: ['gives up after too many noes'],
    because:
      "Its voters don't answer old requests, so each no is about the current campaign, and no yes can follow it.",
  },
  {
    design: 'gives no vote in a term whose leader it has heard',
    mistakes: ['forgets its vote when it follows a leader'],
    because:
      'It gives no further vote in that term, and a restart brings the old vote back from its disk.',
  },
];
