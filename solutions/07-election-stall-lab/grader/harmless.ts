// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'holds its messages back',
    mistakes: ['mistakes the time 0 for never'],
    because: 'Each message waits for a timer before it leaves, so no heartbeat can arrive at 0 ms.',
  },
];
