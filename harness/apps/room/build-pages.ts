// A program that builds one group of a room's pages into a folder. pages.ts starts it as a child process, because
// building takes seconds and much memory: this way the server answers meanwhile, and gets the memory back afterwards.
// Its arguments are a key of `BUILDS`, the folder, and the hand-out's folder if there is one.
import { join } from 'node:path';
import { save } from '../../workspace/system/save.ts';

export type Pages = keyof typeof BUILDS;

const BUILDS = {
  async scripts(folder: string) {
    const { bundleScript } = await import('../../workspace/build/page-script.ts');
    for (const name of ['attendee', 'projector', 'instructor'])
      save(join(folder, `${name}.js`), await bundleScript(`apps/room/browser/${name}.ts`));
  },
  async kata(folder: string) {
    await (
      await import('../playground/playground-build.ts')
    ).buildPlayground(folder, handOut || undefined);
  },
  async decks(folder: string) {
    if ((await import('../slides/deck-files.ts')).deckNames().length === 0) return;
    await (await import('../slides/slides-build.ts')).buildSlides(folder);
  },
};

const [pages, into = '', handOut] = process.argv.slice(2);
await BUILDS[pages as Pages](into);
