// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'flushes and sends in groups',
    mistakes: ['acknowledges before it flushes'],
    because:
      "The acknowledgement waits in the outbox until the group's flush, so the order within the handler doesn't matter.",
  },
];
