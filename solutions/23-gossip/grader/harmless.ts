// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'names its log at random',
    mistakes: ["doesn't flush its generation"],
    because:
      'A log with a random name needs no generation, so the code that saves one is never called.',
  },
];
