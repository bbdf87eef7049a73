// Adapts the imports of the tests and labs that people wrote for 0.14.0, where finding a moved file isn't enough.
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { ROOT } from '../workspace/system/paths.js';
import { findFormerCheck } from './moved-paths.js';

/** A `transform` hook for Vite and Rolldown. Every line stays where it is. */
export function adaptFormerImports(/** @type {string} */ code, /** @type {string} */ file) {
  if (!/^(exercises|solutions)[\\/]/.test(relative(ROOT, file))) return undefined;
  const adapted = withTestFileFirst(withMovedReport(code, file), file);
  return adapted === code ? undefined : { code: adapted, map: null };
}

/**
 * A file in compat/exercises/ may import the given test file, whose additions may import that file in turn. This cycle
 * only works if it begins at the test file, so any other file that leads into it imports the test file first.
 */
function withTestFileFirst(/** @type {string} */ code, /** @type {string} */ file) {
  const former = [...code.matchAll(/(?<=\bfrom\s*['"])\.[^'"]+/g)]
    .map(([source]) => resolve(dirname(file), source))
    // No file of a lab imports the test file.
    .find((path) => findFormerCheck(path) && !path.includes(`${sep}checks${sep}lab${sep}`));
  if (former === undefined) return code;
  const folder = former.slice(0, former.lastIndexOf(`${sep}checks${sep}`));
  const test = join(folder, `${basename(folder).replace(/^\d\d-/, '')}.test.ts`);
  return test === resolve(file) ? code : `import ${specifierOf(test, file)}; ${code}`;
}

const REPORT = join(ROOT, 'exercises', '08-cap-lab', 'checks', 'report.ts');
const ANSWERS = ['exercises', 'solutions'].map((top) => join(ROOT, top, '08-cap-lab', 'cap-lab'));
const MOVED_NAME = /^\s*(percentile|measure|phaseOf|report|phases|ops|isLinearizable)\b/;
const IMPORT = /\bimport\s*\{([^}]*)\}\s*from\s*['"]([^'"]*\/cap-lab)(?:\.[jt]s)?['"]/g;

/** The stub of exercise 08 had its given report, so imports of those names from an answer are led to checks/report.ts. */
function withMovedReport(/** @type {string} */ code, /** @type {string} */ file) {
  if (!code.includes('/cap-lab') || !hasReportMoved()) return code;
  return code.replaceAll(IMPORT, (statement, /** @type {string} */ list, source) => {
    const names = list.split(',');
    const moved = names.filter((name) => MOVED_NAME.test(name));
    if (moved.length === 0 || !ANSWERS.includes(resolve(dirname(file), source))) return statement;
    const rest = statement.replace(list, names.filter((name) => !moved.includes(name)).join());
    return `import {${moved.join()}} from ${specifierOf(REPORT, file)}; ${rest}`;
  });
}

/** Somebody may have kept an older copy of exercise 08, whose file of that name only checks the answer's report. */
function hasReportMoved() {
  return existsSync(REPORT) && readFileSync(REPORT, 'utf8').includes('export function report(');
}

/** The quoted path by which `importer` imports a file. */
function specifierOf(/** @type {string} */ file, /** @type {string} */ importer) {
  return JSON.stringify(`./${relative(dirname(importer), file).replaceAll(sep, '/')}`);
}
