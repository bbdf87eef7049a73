// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'works out whether it leads',
    mistakes: ['gives up when every replica has rejected its own generation'],
    because:
      'This coordinator counts promises and leads whatever its field `state` says. That field only ends its repeated requests, which nobody needs.',
  },
  {
    design: 'outbox',
    mistakes: ['replies, then persists the promise'],
    because: 'The promise only leaves the outbox after the step that has flushed it.',
  },
  {
    design: 'gives each answer a timer of its own',
    mistakes: ['replies, then persists the promise'],
    because: 'The timer only sends the promise after the step that has flushed it.',
  },
];
