// Known mistakes that do no harm in another design, so that the tests have to let them pass there.
export default [
  {
    design: 'applies its own entries',
    mistakes: [
      'empties its log for every new snapshot',
      'keeps the later entries and replies, without loading the state',
    ],
    because:
      "If the log has the snapshot's last entry, this design applies its own entries first. So it only installs a snapshot where the log has to be emptied.",
  },
  {
    design: 'deletes conflicting entries',
    mistakes: [
      'keeps a log that is long enough, whatever its terms',
      'always keeps the entries after the snapshot',
    ],
    because:
      "A conflicting log is cut back to its applied entries before the snapshot is saved, so it never reaches the snapshot's index, even after a crash.",
  },
];
