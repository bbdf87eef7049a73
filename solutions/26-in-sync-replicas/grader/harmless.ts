// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'lets a follower join only with the whole log',
    mistakes: ['has no start of its epoch after a restart'],
    because:
      'A follower with the whole log has all inherited records, so this leader never reads where its epoch began.',
  },
];
