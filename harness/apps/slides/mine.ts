import { basename, join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { findLoadError } from '../../teaching/attempt/load-exports.ts';
import { fileAt, importedName } from '../../teaching/attempt/own-files.ts';
import { pathBeside } from '../../teaching/attempt/split-attempt.ts';
import { readAttempt } from '../../workspace/exercises/load-attempt.ts';
import { readUntrustedAttempt, unwrap } from '../../workspace/runner/load-result.ts';

/**
 * The Vite plugin that serves attendees' files to the slides, for example as
 * `/mine/06-raft-leader-election.ts`. A file that can't be loaded becomes a module that says why, because a
 * browser learns nothing about a module that the server refuses.
 *
 * It also serves the worker that runs the file, as `/mine/06-raft-leader-election.worker.js`.
 */
export function serveAttempts(attempts: string): Plugin {
  /** The exercise of each file that has been asked for, and of those that it imports. */
  const exercises = new Map<string, string>();
  const mainFileOf = (exercise: string) =>
    normalizePath(join(attempts, exercise, `${exercise.slice(3)}.ts`));
  const readText = (exercise: string) => unwrap(readUntrustedAttempt(mainFileOf(exercise)));
  return {
    name: 'kata:mine',
    enforce: 'pre',
    configureServer({ middlewares }) {
      middlewares.use('/mine', (_, response, next) => {
        response.setHeader('content-security-policy', WORKER_POLICY);
        next();
      });
    },
    resolveId(source, importer = '') {
      if (WORKER.test(source)) return source;
      // Vite resolves a watched file like an import, even if it isn't there.
      if (exercises.has(source)) return source;
      const name = importedName(source);
      const exercise = name ? exercises.get(importer) : /^\/mine\/([\w-]+)\.ts/.exec(source)?.[1];
      if (exercise === undefined) return undefined;
      const file = pathBeside(mainFileOf(exercise), name);
      exercises.set(file, exercise);
      return file;
    },
    load(id) {
      const [, ofWorker] = WORKER.exec(id) ?? [];
      if (ofWorker !== undefined) return writeWorker(ofWorker);
      const exercise = exercises.get(id);
      if (exercise === undefined) return undefined;
      // Vite doesn't watch files outside of slides/ by itself.
      this.addWatchFile(id);
      try {
        return fileAt(readText(exercise), id).code;
      } catch {
        // `transform` says why.
        return '';
      }
    },
    transform(_, id) {
      const exercise = exercises.get(id);
      if (exercise === undefined) return undefined;
      try {
        const text = readAttempt(readText(exercise), mainFileOf(exercise), id);
        return { code: text.toString(), map: text.generateMap({ hires: true, source: id }) };
      } catch (error) {
        const [sentence, where] = findLoadError(error) ?? [String(error), id];
        return throwing(`${sentence} (${basename(where)})`);
      }
    },
    hotUpdate({ file }) {
      const exercise = exercises.get(normalizePath(file));
      if (exercise === undefined) return undefined;
      this.environment.hot.send(SAVED, exercise);
      return [];
    },
  };
}

function writeWorker(exercise: string): string {
  return `import { serveMine } from '/player/mine-worker.ts';
serveMine('${exercise}', () => import('/mine/${exercise}.ts'));`;
}

function throwing(sentence: string): string {
  return `throw new Error(${JSON.stringify(sentence)});`;
}

const WORKER = /^\/mine\/([\w-]+)\.worker\.js$/;
/**
 * The worker may load our modules, but can't connect to anything, start another worker, or turn a text into code. An
 * attempt with `import()` is refused, so it can't load a solution as a module either.
 */
const WORKER_POLICY = "default-src 'none'; script-src 'self'; worker-src 'none'";
/** The name of the event that announces a saved file. It has to match the one in slides/player/mine.ts. */
const SAVED = 'kata:mine';
