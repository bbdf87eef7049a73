// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'lets an inquiry wait',
    mistakes: ['answers abort without deciding it'],
    because:
      'It only answers abort for a transaction that a restart has made it forget, and it counts no more votes on those.',
  },
  {
    design: 'has one timer that always runs',
    mistakes: ['prepares a transaction that it has aborted already'],
    because:
      'It ignores an abort that overtakes its prepare, so it is in doubt after that prepare, and asks.',
  },
  {
    design: 'has one timer that always runs',
    mistakes: ['goes on asking after the decision'],
    because:
      'A transaction has no timer to cancel, and the one for all of them only asks about those in doubt.',
  },
  {
    design: 'never asks',
    mistakes: [
      'saves its vote, and then that it is in doubt',
      'notes the outcome before it finishes',
      'does not ask after a restart',
    ],
    because:
      'The coordinator repeats each decision until the participant confirms that it has finished.',
  },
  {
    design: 'never asks',
    mistakes: ['ignores inquiries about transactions that it has forgotten'],
    because:
      'The coordinator logs each beginning, so after a restart it decides every open transaction by itself.',
  },
  {
    design: 'presumed commit',
    mistakes: ['forgets a decision after a week'],
    because: 'It answers from its list of uncommitted transactions, which that timer leaves alone.',
  },
  {
    design: 'saves no outcome',
    mistakes: ['prepares a transaction that it has aborted already'],
    because: 'It keeps no record of the abort, so it is in doubt after the late prepare, and asks.',
  },
  {
    design: 'shared flush',
    mistakes: ['flushes later, but answers a repeated prepare at once'],
    because: 'Every vote waits for a flush, and so does the answer to a copy.',
  },
  {
    design: 'outbox',
    mistakes: ['sends its decision before it saves it'],
    because: 'The decision only leaves the outbox after the step that has flushed it.',
  },
];
