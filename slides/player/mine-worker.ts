// The worker in which an attendee's file runs one scene or one lab for mine.ts. The server forbids it every connection.
import type { LabSettings } from '../../harness/teaching/lab/controls.ts';
import { runScene, sentenceOf, type Setting } from '../scenes/scene.ts';
import { scenes } from '../scenes/scenes.ts';
import { loadSlideLab } from './labs.ts';

export type MineRequest =
  | { readonly scene: string; readonly setting: Setting }
  | { readonly settings: LabSettings; readonly seed: number };

export type MineAnswer = { readonly result: unknown } | { readonly sentence: string };

type Play = (request: MineRequest) => unknown;

/** Answers the page's requests. `importMine` loads the attendee's file. */
export function serveMine(exercise: string, importMine: () => Promise<object>): void {
  let loading: Promise<Play> | undefined;
  addEventListener('message', async ({ data }: MessageEvent<MineRequest>) => {
    try {
      const play = await (loading ??= load(exercise, data, importMine));
      postMessage({ result: play(data) } satisfies MineAnswer);
    } catch (error) {
      postMessage({ sentence: sentenceOf(error) } satisfies MineAnswer);
    }
  });
}

/**
 * Takes all that's needed of the solution before the attendee's file is loaded. That file can replace built-in
 * functions, so it would see whatever is passed to one afterwards.
 */
async function load(exercise: string, first: MineRequest, importMine: () => Promise<object>) {
  const { names, run } = 'scene' in first ? prepareScene(first.scene) : await prepareLab(exercise);
  const mine = await importMine();
  const missing = names.find((name) => !(name in mine));
  if (missing !== undefined) throw new Error(`${exercise.slice(3)}.ts does not export ${missing}.`);
  return (request: MineRequest) => run(mine, request as never);
}

function prepareScene(name: string) {
  const { code, ...scene } = scenes.get(name)!;
  return {
    names: Object.keys(code as object),
    run: (mine: object, { setting }: { setting: Setting }) => runScene(scene, mine, setting),
  };
}

async function prepareLab(exercise: string) {
  const { code, interactiveLab } = await loadSlideLab(exercise);
  return {
    names: Object.keys(code as object),
    run: (mine: object, { settings, seed }: { settings: LabSettings; seed: number }) =>
      interactiveLab(mine).run(settings, seed),
  };
}
