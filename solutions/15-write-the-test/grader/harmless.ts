// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'asks only bern',
    mistakes: ['counts on money that is still under way'],
    because:
      'Only bern pays, and never itself, so no money is ever on its way to a bank that is asked to pay.',
  },
];
