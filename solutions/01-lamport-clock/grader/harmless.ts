// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'writing counts twice',
    mistakes: ['does not count the sending'],
    because: 'Writing a letter counts twice here, so one count is left.',
  },
];
