import { type CompiledTests, moduleOf } from '../../attempt/load.ts';
import { attempted } from '../../engine/guarantee/under-test/attempted.ts';
import type { Live } from '../../engine/contracts/live.ts';
import { type Erased, evaluate, loadAttempt } from '../../workspace/exercises/load-attempt.ts';

/** Runs a compiled `live.ts` with the attempt at a path. */
export async function loadLive(live: CompiledTests, path: string, known?: Erased): Promise<Live> {
  const exported = await attempted(() => loadAttempt(path, { known }), live.names, path);
  return (moduleOf(live, evaluate)(exported) as { readonly live: Live }).live;
}
