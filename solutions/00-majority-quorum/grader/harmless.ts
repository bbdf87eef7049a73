// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'keeps every answer',
    mistakes: ['counts replicas that it never asked', 'looks replicas up in a plain object'],
    because:
      "It looks up the first answer of each replica that it has asked, so it never reads a stranger's.",
  },
];
