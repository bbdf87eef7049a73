import { existsSync } from 'node:fs';
import { normalizePath, type Plugin } from 'vite';
import { type Exercise, exercises } from '../../workspace/exercises/catalog.ts';
import { hasLab, labFileOf } from '../../workspace/exercises/lab-file.ts';

/**
 * The Vite plugin that gives the player all labs, including an instructor's own. Each is only imported
 * when a slide shows it, so that a lab that throws breaks no other slide.
 */
export function courseLabs(): Plugin {
  return {
    name: 'kata:labs',
    enforce: 'pre',
    resolveId: (source) => (source === LABS ? `\0${LABS}` : undefined),
    load(id) {
      if (id !== `\0${LABS}`) return undefined;
      const shown = exercises().filter((each) => hasLab(each) && existsSync(each.solution));
      return `export default { ${shown.map(writeLoader).join(', ')} };`;
    },
  };
}

function writeLoader(exercise: Exercise): string {
  const imports = [labFileOf(exercise), exercise.solution].map(
    (file) => `import(${JSON.stringify(normalizePath(file))})`,
  );
  return `${JSON.stringify(exercise.id)}: () => Promise.all([${imports.join(', ')}])`;
}

/** The name of the virtual module with the labs, which slides/player/labs.ts imports. */
const LABS = 'kata:labs';
