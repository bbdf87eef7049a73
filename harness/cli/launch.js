// Plain JavaScript that any Node can read, so that an old one gets a sentence and not a syntax error. It imports none
// of our files at first, because an update may have stopped between two of them.
import { existsSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../', import.meta.url));
const journal = new URL('../../.kata/update/', import.meta.url);

launch(process.argv.slice(2));

async function launch(/** @type {readonly string[]} */ args) {
  // Machine code is kept between commands, where Node can do that (22.8 or later).
  if (module.enableCompileCache) module.enableCompileCache();
  if (existsSync(new URL('plan.json', journal))) {
    const { resume } = await import(new URL('setup/update.js', journal).href);
    // The update may replace this file, and move those that it imports. With a query, Node reads it again.
    if (resume(root)) await import(`${import.meta.url}?updated`);
    return;
  }
  const { UserError, reportError } = await import('../base/user-error.js');
  try {
    (await import('../base/node-version.js')).checkNode();
    await run(args);
  } catch (error) {
    const isMissing = error.code === 'ERR_MODULE_NOT_FOUND';
    reportError(isMissing ? new UserError('A package is missing.', 'npm ci') : error);
  }
}

async function run(/** @type {readonly string[]} */ args) {
  const [name, source] = args;
  (await import('../updater/move-outages.js')).moveOutages(root);
  // It has to work when nothing else does.
  if (name === 'update' && !args.some((arg) => arg.startsWith('-')))
    return (await import('../updater/update.js')).update(root, source);
  const { hasPackages, install } = await import('../base/packages.js');
  // The doctor says what's missing, and changes as little as it can.
  if (name !== 'doctor' || !hasPackages(root)) install(root);
  const told = (await import('../updater/carry-over.js')).carryOver(root);
  // At the end, because a command may clear the screen, or fill it.
  if (told) process.once('exit', () => process.stderr.write(`\n${told}`));
  const { bundleOf, ensureCompiled } = await import('../workspace/build/compiled.js');
  const { PROGRAMS } = await import('../workspace/build/programs.js');
  const harness = new URL(bundleOf(name), await ensureCompiled());
  await (await import(new URL(`${PROGRAMS.prefork}.js`, harness).href)).preforkFor(args);
  const { main } = await import(new URL('cli/main.js', harness).href);
  await main(args);
}
