// What `npm run lab` asks the worker that holds a lab, and how that worker answers. A lab is made from the attempt's
// exports, so even its titles and tables have to come from the process that may run the attempt.
import type { InteractiveLab, LabFacts } from './interactive-lab.ts';
import { listLabSeeds } from './judge-question.ts';
import { type FilledTable, fillTables, listJobs, type Result, takeSample } from './tables.ts';

export type LabRequest =
  | { readonly kind: 'describe lab'; readonly uncertainty: Uncertainty }
  | { readonly kind: 'measure'; readonly job: string; readonly seeds: readonly number[] }
  | {
      readonly kind: 'fill tables';
      readonly results: readonly Result[];
      readonly uncertainty: Uncertainty;
    };

/** How exactly this machine knows the time, if a time server was asked. */
type Uncertainty = object | undefined;

export type LabAnswer =
  | ({ readonly kind: 'describe lab' } & LabDescription)
  | { readonly kind: 'measure'; readonly samples: readonly LabFacts[] }
  | { readonly kind: 'fill tables'; readonly tables: readonly FilledTable[] };

export interface LabDescription extends Pick<InteractiveLab, 'title' | 'model'> {
  readonly jobs: readonly string[];
  /** The usual number of runs of each job. */
  readonly runs: number;
  readonly takesUncertainty: boolean;
}

/** Returns the function that answers the requests to one lab. That function throws what the attempt throws. */
export function answerLabRequests(makeLab: (uncertainty?: object) => InteractiveLab) {
  const usual = makeLab();
  return (request: LabRequest): LabAnswer => {
    const { kind } = request;
    if (kind === 'measure')
      return { kind, samples: request.seeds.map((seed) => takeSample(usual, request.job, seed)) };
    const lab = makeLab(request.uncertainty);
    if (kind === 'fill tables') return { kind, tables: fillTables(lab, request.results) };
    const { title, model } = lab;
    const runs = listLabSeeds(lab).length;
    return { kind, title, model, jobs: listJobs(lab), runs, takesUncertainty: makeLab.length > 0 };
  };
}
