// Compares the declared types of a released module with today's. Types may grow, and a class with private fields is only
// assignable to itself. So this looks for what has gone or is newly required, instead of asking for assignability.
import ts from 'typescript-service';

const PRIMITIVE = ts.TypeFlags.StringLike | ts.TypeFlags.NumberLike | ts.TypeFlags.BooleanLike;
/** The comparison reaches an export's members, parameters and results, and then theirs. Deeper types are the engine's own. */
const MAX_DEPTH = 2;

/** A sentence for each breaking change between two declaration files of the program. */
export function findChangedExports(
  program: ts.Program,
  released: string,
  today: string,
): readonly string[] {
  const checker = program.getTypeChecker();
  const exportsOf = (path: string) => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(path)!)!;
    return new Map(
      checker
        .getExportsOfModule(module)
        .map((it) => [
          it.name,
          it.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(it) : it,
        ]),
    );
  };
  const current = exportsOf(today);
  return [...exportsOf(released)].flatMap(([name, then]) => {
    const now = current.get(name);
    if (!now) return `${name} has gone`;
    const meanings = [
      [ts.SymbolFlags.Value, checker.getTypeOfSymbol],
      [ts.SymbolFlags.Type, checker.getDeclaredTypeOfSymbol],
    ] as const;
    return meanings.flatMap(([flag, typeOf]) =>
      then.flags & flag ? compareTypes(checker, name, [typeOf(then), typeOf(now)], 0) : [],
    );
  });
}

type ThenAndNow = readonly [then: ts.Type, now: ts.Type];

function compareTypes(
  checker: ts.TypeChecker,
  path: string,
  types: ThenAndNow,
  depth: number,
): string[] {
  const [then, now] = [types[0].getNonNullableType(), types[1].getNonNullableType()];
  if (alternativesOf(then).every(({ flags }) => flags & PRIMITIVE)) {
    // A function may return fewer alternatives than it did.
    const isNarrowerResult = path.includes('()') && checker.isTypeAssignableTo(now, then);
    const fits =
      isNarrowerResult ||
      checker.isTypeAssignableTo(then, checker.getBaseConstraintOfType(now) ?? now);
    return fits ? [] : [`${path} has another type`];
  }
  if (depth === MAX_DEPTH) return [];
  const members = then
    .getProperties()
    .filter(isOurs)
    .flatMap((member) => {
      const name = `${path}.${member.name}`;
      const current = [now, ...alternativesOf(now)]
        .map((it) => it.getProperty(member.name))
        .find(Boolean);
      if (!current) return `${name} has gone`;
      return compareTypes(
        checker,
        name,
        [checker.getTypeOfSymbol(member), checker.getTypeOfSymbol(current)],
        depth + 1,
      );
    });
  return [...members, ...compareSignatures(checker, path, [then, now], depth)];
}

/** Each released signature has to fit one of today's overloads. */
function compareSignatures(
  checker: ts.TypeChecker,
  path: string,
  [then, now]: ThenAndNow,
  depth: number,
): string[] {
  return signaturesOf(then).flatMap((old) => {
    const changes = signaturesOf(now)
      // A nested function may be a callback, which may get more arguments than it did.
      .filter((current) => depth > 0 || countRequired(current) <= countRequired(old))
      .map((current) => [
        ...old.parameters.flatMap(({ name }, i) => {
          const types = [
            old.getTypeParameterAtPosition(i),
            current.getTypeParameterAtPosition(i),
          ] as const;
          // A function may need less of an instance than it did.
          const isInstance = (types[0].getSymbol()?.flags ?? 0) & ts.SymbolFlags.Class;
          return isInstance ? [] : compareTypes(checker, `${path}(${name})`, types, depth + 1);
        }),
        ...compareTypes(
          checker,
          `${path}()`,
          [old.getReturnType(), current.getReturnType()],
          depth + 1,
        ),
      ]);
    return (
      changes.toSorted((a, b) => a.length - b.length)[0] ?? `${path} can't be called as before`
    );
  });
}

function alternativesOf(type: ts.Type): readonly ts.Type[] {
  return type.isUnion() ? type.types : [type];
}

function signaturesOf(type: ts.Type): readonly ts.Signature[] {
  return alternativesOf(type).flatMap((it) => [
    ...it.getCallSignatures(),
    ...it.getConstructSignatures(),
  ]);
}

function countRequired({ parameters }: ts.Signature): number {
  return parameters.filter(
    ({ valueDeclaration: it }) =>
      it && ts.isParameter(it) && !it.questionToken && !it.dotDotDotToken,
  ).length;
}

/** Whether the kata declares a member, under a name that others can use. */
function isOurs({ name, declarations = [] }: ts.Symbol): boolean {
  return (
    !/^(#|__[#@])/.test(name) &&
    declarations.some((it) => !it.getSourceFile().fileName.includes('/node_modules/'))
  );
}
