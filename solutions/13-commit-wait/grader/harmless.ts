// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'works out how long to wait',
    mistakes: [
      'waits until the latest time is over',
      'waits for the uncertainty, and no longer',
      'replies while it may still be that time',
      'expects the same uncertainty everywhere',
      'waits for half a second, to be safe',
    ],
    because: 'This store works out each wait from TrueTime itself, and never calls `hasPassed`.',
  },
  {
    design: 'works out how long to wait',
    mistakes: ['lets at most a hundred reads wait'],
    because:
      'Each request has its own timer here, so the list that the limit looks at stays empty.',
  },
];
