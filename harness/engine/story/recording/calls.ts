// Questions about recorded calls: what they did, and who made them.
import type { FunctionCall, ProbeSite } from './recorder.ts';

/** The calls that were running when the trace got an entry. */
export function makersOf(index: number, calls: readonly FunctionCall[]): readonly FunctionCall[] {
  return calls.filter(({ from, to }) => from <= index && index < to);
}

/** Whether a call tested or computed something. */
export function decides(call: FunctionCall): boolean {
  return workOf(call).some(({ text }) => /^(const|let)\b|\b(if|return)\b/.test(text));
}

/** Whether a call ran a condition of its own. */
export function branches(call: FunctionCall): boolean {
  return workOf(call).some(({ text }) => /\bif\b/.test(text));
}

/** Whether a call is more than a dispatcher. An empty function is: it may lack its work. */
export function works(call: FunctionCall): boolean {
  return workOf(call).length > 0 || call.statements.size === 0;
}

/** The statements that did more than choose another function, and call it. */
export function workOf({ statements }: FunctionCall): readonly ProbeSite[] {
  return [...statements.keys()].filter(({ text }) => !PASSES_ON.test(text));
}

const PASSES_ON =
  /^switch\b|^(} )?(else\s*)?(if \((?!this\.)[\w.]+ === ['"][^'"]*['"]\)\s*)?({|break|return|(return )?this\.#?\w+\([\w\s.,]*\))?;?$/;

export function returnsValue({ statements }: FunctionCall): boolean {
  return [...statements.values()]
    .flatMap(({ values }) => [...values])
    .some(([{ role }, value]) => role === 'returns' && value !== 'undefined');
}

/** The fields that a call read or changed by itself, such as `this.votes`. */
export function fieldsOf({ statements }: FunctionCall, role: 'reads' | 'sets'): readonly string[] {
  return [...statements.values()]
    .flatMap(({ values }) => [...values.keys()])
    .filter((probe) => (probe.role === 'was' ? 'sets' : probe.role) === role)
    .flatMap(({ text }) => /^this\.#?\w+/.exec(text) ?? []);
}

/** A call, its caller, and so on. */
export function chainOf(call: FunctionCall): readonly FunctionCall[] {
  const chain = [call];
  for (let { caller } = call; caller; { caller } = caller) chain.push(caller);
  return chain;
}

/** The outermost call of the event in which a call ran. */
export function handlerOf(call: FunctionCall): FunctionCall {
  return chainOf(call).at(-1) as FunctionCall;
}
