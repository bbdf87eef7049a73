// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'removes it for a tombstone',
    mistakes: [
      'only marks the shard as absent',
      'marks the shard as absent, and deletes it afterwards',
    ],
    because:
      'For an absent shard, this design only saves the number of the move, so marking the shard already deletes its data from the disk.',
  },
  {
    design: 'flushes in groups',
    mistakes: ['replies before it saves'],
    because:
      'The reply waits for the next flush, and the handler has written the state by then, in whichever order it did the two.',
  },
];
