// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'skips the write-back if a majority has it',
    mistakes: ['keeps old acknowledgements when it writes back'],
    because: 'Its write-back sets the acknowledgements by itself, and only writes call `store`.',
  },
  {
    design: 'says everything again',
    mistakes: ['sends the value only to replicas that replied'],
    because: 'Within 10 ms, it sends the value again, and then to all replicas.',
  },
  {
    design: 'asks once more',
    mistakes: [
      'returns something newer that it hears during the write-back',
      'treats an empty value as missing',
    ],
    because:
      'A read returns what a majority agrees on when it asks once more, and never the value in `told`.',
  },
  {
    design: 'finds its own value',
    mistakes: ['skips a write if one replica has that value'],
    because:
      'A write that finds its own value goes to `writeBack` first, so it never gets to that line.',
  },
];
