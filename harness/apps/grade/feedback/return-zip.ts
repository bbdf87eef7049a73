// Packs the students' feedback pages into a ZIP that the instructor uploads to Canvas or Moodle, which then hands each
// page to its student. return-address.ts decides the names in the ZIP.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { removeFile } from '../../../base/platform/files.js';
import { save } from '../../../workspace/system/save.ts';
import type { Graded } from '../judging/grade-checkout.ts';
import { uploadNamed } from '../hand-ins/platforms.ts';
import { ZIP_NAMES } from './return-address.ts';
import { writeZip } from '../../../teaching/attempt/zip.ts';

/** Somebody, and the page that goes back to them. It's headed with their group's name, if they have one. */
export interface Recipient extends Pick<
  Graded,
  'name' | 'checkout' | 'group' | 'returnTo' | 'questions'
> {
  readonly page: string;
}

/** Writes the ZIP for a platform's importer, in place of an earlier one. Returns what the instructor has to hear. */
export async function writeReturnZip(
  folder: string,
  people: readonly Recipient[],
): Promise<readonly string[]> {
  const sentences: string[] = [];
  for (const [platform, file] of Object.entries(ZIP_NAMES)) {
    const addressed = people.filter(({ returnTo }) => returnTo?.platform === platform);
    // A page goes out only if it has the final mark of everybody who gets it.
    const included = addressed.filter((one) =>
      people.every(
        (other) => !reaches(one, other) || (other.page === one.page && !other.questions?.length),
      ),
    );
    const missing = people.filter((each) => !included.includes(each)).map(({ name }) => name);
    if (included.length > 0) {
      const zip = await writeZip(new Map(await Promise.all(included.map(entryOf))));
      save(join(folder, file), await zip.bytes());
      sentences.push(`To return the pages, upload ${file} from that folder to ${platform}.`);
    } else if (existsSync(join(folder, file))) {
      removeFile(join(folder, file));
      sentences.push(`${file} had the pages of an earlier run, so it was removed.`);
    }
    if (missing.length > 0 && people.some((each) => platformOf(each) === platform))
      sentences.push(
        `No page goes through ${platform} to ${missing.join('; ')}. docs/teaching/feedback.md says why.`,
      );
  }
  return sentences;
}

/** The platform through which somebody handed in, even if no page can go back that way. */
function platformOf({ returnTo, checkout }: Recipient): string | undefined {
  return (returnTo ?? checkout.split(/[\\/]/).map(uploadNamed).find(Boolean))?.platform;
}

/** Whether the other person would get this page too. Canvas gives a comment to the whole group. */
function reaches({ returnTo, group }: Recipient, other: Recipient): boolean {
  if (returnTo?.path === other.returnTo?.path) return true;
  // The members of a group that nobody has named still have the same file, with the same id.
  if (returnTo?.platform === 'Canvas' && fileIdIn(returnTo) === fileIdIn(other.returnTo))
    return true;
  const isForGroup = returnTo?.platform === 'Canvas' || returnTo?.hasGroupId === true;
  return isForGroup && group !== undefined && group === other.group;
}

function fileIdIn(address: Recipient['returnTo']): number | undefined {
  return address && uploadNamed(address.path)?.serial;
}

async function entryOf(
  person: Recipient,
): Promise<readonly [path: string, content: string | Uint8Array]> {
  const { path } = person.returnTo!;
  const page = (needsRenaming(person) ? FIRST_LINE : '') + person.page;
  if (!path.endsWith('.zip')) return [path, page];
  return [path, await (await writeZip([['feedback.html', page]])).bytes()];
}

function needsRenaming({ returnTo }: Recipient): boolean {
  return returnTo?.platform === 'Canvas' && returnTo.path.endsWith('.html');
}

const FIRST_LINE = '<!-- Your feedback: rename this file to feedback.html, and open it. -->\n';
