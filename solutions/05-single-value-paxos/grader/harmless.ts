// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'abandons-nothing.ts',
    mistakes: ['counts half as a majority', 'rounds half up'],
    because:
      'This proposer compares its counts with the number of acceptors itself, and never calls `majority`.',
  },
  {
    design: 'has whole numbers for ballots',
    mistakes: ['reports an empty proposal if it accepted nothing'],
    because:
      'This acceptor begins with a proposal in the ballot `lowest`, so no part of its report is ever missing.',
  },
  {
    design: 'sometimes tries again before any answer can arrive',
    mistakes: ['pauses for a fixed time after a rejection'],
    because:
      'Its random wait often ends before a rejection arrives, and each time that takes the two proposers out of step.',
  },
  {
    design: 'waits longer and longer, up to ten seconds',
    mistakes: ['waits longer with every round'],
    because: 'The limit of ten seconds also applies to the added time.',
  },
  {
    design: 'retries much sooner after a rejection',
    mistakes: ['tries again after a fixed time', 'cuts the randomness off its wait with the limit'],
    because:
      'A proposer that is interrupted gets a rejection, and its pause after that is still random.',
  },
];
