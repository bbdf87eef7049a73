// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'a client repairs later',
    mistakes: [
      'repairs only the first replica that is behind',
      'repairs each version only once',
      'gives a repaired value a new version',
      'does not repeat a repair that got lost',
    ],
    because: 'This client repairs in a method of its own, and never calls `readRepair`.',
  },
  {
    design: 'a replica refuses what is older',
    mistakes: ['keeps whatever arrives last'],
    because:
      'The replica has refused an older version before it gets to that line, and the same version has the same value.',
  },
  {
    design: 'as Weaviate does',
    mistakes: ['writes when time is up, with too few replies'],
    because:
      'Its `store` only asks who is ready. The operation is over when the answers come, so the value is never sent.',
  },
];
