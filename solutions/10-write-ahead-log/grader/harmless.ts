// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'flushes each entry at once',
    mistakes: [
      'lets entries count before the flush',
      'shows readers what is still waiting',
      'lets only one batch count after a flush',
      'writes large entries at once, and small ones later',
    ],
    because: 'Each entry is flushed as soon as it is appended, so none is ever left waiting.',
  },
  {
    design: 'flushes each entry at once',
    mistakes: [
      'skips a hole',
      'writes over a hole, and keeps what follows it',
      'says that it marks its flushes, but stops at a hole',
    ],
    because: 'A hole takes two unflushed writes, and this log never has more than one.',
  },
  {
    design: 'writes JSON',
    mistakes: ['takes NUL characters for padding'],
    because:
      'JSON escapes the NUL characters of an entry, and this log has no holes, so the only zeros are those of a torn write.',
  },
  {
    design: 'writes JSON',
    mistakes: [
      'takes a record inside a torn entry for a sign of damage',
      'completes a torn line whose checksum is right',
    ],
    because:
      'JSON escapes the quotes in an entry, so no part of a record can pass for a whole one.',
  },
  {
    design: 'writes several entries at once',
    mistakes: ['skips a hole', 'says that it marks its flushes, but stops at a hole'],
    because: 'A hole takes two unflushed writes, and this log has a single write for each flush.',
  },
  {
    design: 'cuts a torn write off before the next append',
    mistakes: ['writes over a hole, and keeps what follows it'],
    because: 'The cut before the next append removes the hole, and all that follows it.',
  },
  {
    design: 'carriage return',
    mistakes: ['takes a record inside a torn entry for a sign of damage'],
    because: 'Each record begins with a carriage return, which no entry contains.',
  },
  {
    design: 'keeps a copy',
    mistakes: [
      'cuts off a torn write before it looks for damage',
      'says that it marks its flushes, but stops at a hole',
      'takes a record inside a torn entry for a sign of damage',
    ],
    because:
      'Where another log would stop, this one restores its file from the copy, and a crash only spoils one of the two.',
  },
  {
    design: 'marks its flushes',
    mistakes: ['says that it marks its flushes, but stops at a hole'],
    because: 'This log does mark its flushes.',
  },
  {
    design: 'marks its flushes',
    mistakes: [
      'looks for a joined record only after the first thing like a checksum',
      'looks for a record only near the start of a joined line',
    ],
    because:
      'This log knows damage by the mark that follows it, and never calls `countWholeLines`.',
  },
];
