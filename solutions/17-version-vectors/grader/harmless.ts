// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'keeps tombstones',
    mistakes: [
      'asks the merged vector what was seen',
      'looks for the same object in the other cart',
      'has not seen the last change that it counts',
      'keeps an item that both carts have',
      'tells entries apart by item and replica',
      'only remembers the last thousand changes of a replica',
    ],
    because:
      'The tombstones alone decide which entries a merge keeps, so the lists that these edits change are never used.',
  },
  {
    design: 'keeps only the latest add',
    mistakes: ['compares the sums'],
    because:
      'The signs have already found concurrent vectors, and of two vectors that are in order, the later one has the higher sum.',
  },
  {
    design: 'keeps only the latest add',
    mistakes: ['keeps an entry of both carts twice'],
    because:
      'This merge ends by keeping one entry for each item and replica, which drops the copy.',
  },
];
