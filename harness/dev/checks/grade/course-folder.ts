// A lecturer's files, and the real `grade` on them. A test file that imports this one replaces the judging (see stubs.ts).
import { EventEmitter } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { rowsIn } from '../../../apps/grade/sheet.ts';
import { type Invocation, withInvocation } from '../../../base/invocation.js';
import { UserError } from '../../../base/user-error.js';
import { command } from '../../../cli/commands/grade.ts';
import { spreadsheet } from '../../../workspace/system/csv.ts';
import { save } from '../../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';

let printed = '';
const screen = new Writable({
  write(chunk, _encoding, done) {
    printed += chunk;
    done();
  },
});
/** All runs share this, so that the exercises and their stubs are only read once. */
export const gradingTerminal = Object.assign(new EventEmitter(), {
  argv: [],
  env: { ...process.env, INIT_CWD: '', KATA_FORGETS: '1' },
  stdout: screen,
  stderr: screen,
}).setMaxListeners(0) as unknown as Invocation;

export class CourseFolder {
  home = makeTemporaryFolder();

  write(file: string, content: string | readonly (readonly (string | number)[])[]): void {
    save(join(this.home, file), typeof content === 'string' ? content : spreadsheet(content));
  }

  read(file: string): string[][] {
    const path = join(this.home, file);
    return existsSync(path) ? rowsIn(path).map(({ cells }) => [...cells]) : [];
  }

  /** The upload that a lecturer imports if their class list is up to date, as when they've never imported anything. */
  readUpload(assignment: string): string[][] {
    const full = this.read(join(assignment, 'results/full-upload.csv'));
    return full.length > 0 ? full : this.read(join(assignment, 'results/upload.csv'));
  }

  /** Writes into somebody's last row of a marks.csv that still counts, as a lecturer does. */
  fill(file: string, person: string, cells: Readonly<Record<string, string | number>>): void {
    const [titles = [], ...rows] = this.read(file);
    const row = rows.findLast(
      (it) => it[0]?.includes(person) && !it.join().includes('no longer counts'),
    )!;
    for (const [title, cell] of Object.entries(cells)) row[titles.indexOf(title)] = `${cell}`;
    this.write(file, [titles, ...rows]);
  }

  /** Grades an assignment as a lecturer whose Canvas gives each member of a group their own mark, and who says so when asked. */
  async gradeIndividually(file: string, ...options: readonly string[]) {
    const run = await this.grade(file, ...options);
    if (!run.said.includes('Each Student Individually')) return run;
    this.fill(file.replace('assignment.txt', 'marks.csv'), 'Group marks', { mark: 'A' });
    return this.grade(file, ...options);
  }

  async grade(...args: readonly string[]): Promise<{ exitCode: unknown; said: string }> {
    gradingTerminal.env['INIT_CWD'] = this.home;
    printed = '';
    try {
      await withInvocation(
        gradingTerminal,
        async () => void (await command.parseAsync(args, { from: 'user' })),
      );
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      printed += `${error.message} Next: ${error.next}`;
      gradingTerminal.exitCode = 2;
    }
    return {
      exitCode: gradingTerminal.exitCode,
      said: printed.replaceAll(/\s+/g, ' ').replaceAll('\\', '/'),
    };
  }
}
