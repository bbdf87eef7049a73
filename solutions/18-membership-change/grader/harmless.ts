// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'refuses while anything but a write is uncommitted',
    mistakes: [
      'begins a change while another one is under way',
      'only looks for a change in the last entry',
      'stops waiting for a change after a minute',
    ],
    because:
      'An uncommitted change is no write, so the check that waits for the no-op also waits for that change.',
  },
];
