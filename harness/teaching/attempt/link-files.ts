// Runs the files of an attempt as Node runs modules: each one once, after those that it imports. Imports and exports
// are getters, so two files may import each other, and a value that's used too early throws.
import { parseLocation } from '../../engine/counterexample/failure-facts.ts';
import { findRunningLine } from '../../engine/simulator/stack.ts';
import { cannotLoad } from './load-exports.ts';
import type { ModuleLinks, Reference } from './module-to-function.ts';
import { type AttemptFile, importedFile } from './split-attempt.ts';
import { fileNameOf, type Node, place } from './syntax.ts';
import { findUsedNames } from './unused-imports.ts';

/** A file that's ready to run. */
export interface PreparedFile extends ModuleLinks {
  readonly program: Node;
  /** Runs the file. It calls `begin` with its own exports before its first line. */
  run(imports: object, begin: (exported: object) => void): void;
}

type Values = Record<string, unknown>;
type Getters = ReadonlyMap<string, () => unknown>;

/**
 * Runs the first file, and returns its exports.
 *
 * @param packages the modules that aren't files of the attempt
 * @throws an error for the attendee if a file imports a name that the other one doesn't export
 */
export function linkFiles(
  files: ReadonlyMap<AttemptFile, PreparedFile>,
  packages: Readonly<Record<string, object>>,
): Values {
  const begun = new Map<AttemptFile, Values>();
  const namespaces = new Map<AttemptFile, Values>();

  /** A file's own exports. The file runs now, unless it has begun. */
  function start(file: AttemptFile): Values {
    const { imports, sources, run } = files.get(file)!;
    if (!begun.has(file))
      run(objectWith(gettersFor(file, imports)), (exported) => {
        begun.set(file, exported as Values);
        for (const each of sources.flatMap((source) => importedFile(file, source) ?? []))
          start(each);
      });
    return begun.get(file)!;
  }

  function gettersFor(file: AttemptFile, references: ReadonlyMap<string, Reference>): Getters {
    return new Map(
      references.entries().map(([key, { source, name }]) => {
        const module = () => moduleAt(file, source);
        return [key, name === undefined ? module : () => module()[name]];
      }),
    );
  }

  function moduleAt(importer: AttemptFile, source: string): Values {
    const file = importedFile(importer, source);
    if (file === undefined) return packages[source] as Values;
    return namespaces.getOrInsertComputed(file, () => objectWith(allExports(file, new Set())));
  }

  /** `seen` ends a cycle of `export *`. */
  function allExports(file: AttemptFile, seen: Set<AttemptFile>): Getters {
    if (seen.has(file)) return new Map();
    seen.add(file);
    const { stars, reExports, ownExports } = files.get(file)!;
    const passedOn = stars.flatMap((source) => {
      const other = importedFile(file, source);
      if (other) return [...allExports(other, seen)];
      return Object.entries(packages[source]!).map(([name, it]) => [name, () => it] as const);
    });
    return new Map([
      ...passedOn.filter(([name]) => name !== 'default'),
      ...gettersFor(file, reExports),
      ...ownExports.map((name) => [name, () => readExport(file, start(file), name)] as const),
    ]);
  }

  function refuseMissingExports(file: AttemptFile, { imports, reExports, program }: PreparedFile) {
    const isMissing = ({ source, name }: Reference) =>
      name !== undefined && importedFile(file, source) && !(name in moduleAt(file, source));
    const absent = [...imports].filter(([, reference]) => isMissing(reference));
    // A name that no code uses is a type, which may be imported without the word `type`.
    const used = absent.length > 0 ? findUsedNames(program) : new Set();
    const missing =
      absent.find(([local]) => used.has(local))?.[1] ?? reExports.values().find(isMissing);
    if (missing === undefined) return;
    const [what, advice] =
      missing.name === 'default' ? ['a default', ADD_DEFAULT] : [missing.name, EXPORT_IT];
    const sentence = `${file.name} imports ${what} from '${missing.source}', which doesn't export it. ${advice}`;
    throw cannotLoad(sentence, place(file.path, file.code, missing.start));
  }

  for (const [file, prepared] of files) refuseMissingExports(file, prepared);
  const main = files.keys().next().value!;
  start(main);
  return { ...objectWith(allExports(main, new Set())) };
}

/** @throws an error for the attendee if the file hasn't yet run the line that declares it */
function readExport(file: AttemptFile, exported: Values, name: string): unknown {
  try {
    return exported[name];
  } catch (error) {
    if (!(error instanceof ReferenceError)) throw error;
    const where = findRunningLine() ?? file.path;
    const user = fileNameOf(parseLocation(where)?.file ?? where);
    throw cannotLoad(
      `${user} uses ${name} while it loads, but ${file.name} hasn't made it yet, because the files import each other and one has to run first. Use ${name} only inside a function or a class, or move it into a file of its own.`,
      where,
    );
  }
}

/** It has the tag of a real module, by which a stack tells a call of its functions from that of a method. */
function objectWith(getters: Getters): Values {
  const object = Object.create(null, { [Symbol.toStringTag]: { value: 'Module' } }) as Values;
  for (const [name, get] of getters) Object.defineProperty(object, name, { get, enumerable: true });
  return object;
}

const ADD_DEFAULT = 'Write `export default` there, or put the name in braces here.';
const EXPORT_IT = "Write `export` before it there, or if it's a type, write `type` before it here.";
