import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Command } from 'commander';
import { buildPlayground } from '../../apps/playground/playground-build.ts';
import { STATE_DIR } from '../../workspace/system/paths.js';
import { workingDirectory } from '../../workspace/exercises/typed-path.ts';
import { exercisesAndOutages } from '../../workspace/exercises/catalog.ts';
import { ownTestsLeftOut } from '../../workspace/exercises/own-test-files.ts';
import { paragraph } from '../../workspace/terminal/paragraph.ts';

export const command = new Command()
  .description('Makes a page with all exercises, for people who can install nothing.')
  .action(async () => {
    const { playground, outages } = await buildPlayground(join(STATE_DIR, 'playground'));
    for (const sentence of await ownTestsLeftOut(exercisesAndOutages()))
      console.log(paragraph(sentence));
    console.log(
      `Playground: ${relative(workingDirectory(), playground)}\n${NEXT}\n${pathToFileURL(playground)}`,
    );
    console.log(`Only the outages, for a link to a colleague:\n${pathToFileURL(outages)}`);
  });

const NEXT = 'It needs no network. Put its folder on any web server, or open it in a browser:';
