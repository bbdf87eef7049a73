// Takes the place of with-library.js, to show that the verdicts in table.js are those of plain Node.
export const inProcess = async (work) => work();
export const assertLogs = async (log) => log('ordered tea');
export const assertRefused = (result) => result;
