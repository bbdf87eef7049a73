// The script of the page that `npm run trace` writes (trace-page.ts). It reads the run from the page, opens the diagram
// at the violation, and keeps the picture of the cluster at the diagram's cursor.
import type { TraceData } from '../../../engine/counterexample/trace-data.ts';
import type { ClusterView } from '../../../web/cluster/cluster.ts';
import '../../../web/cluster/cluster.ts';
import { element, embeddedJson } from '../../../web/dom.ts';
import { currentPicture, pressInRun, run, showRun } from './run-view.ts';

const data = embeddedJson<TraceData>('data');
const { entries, marks, turns } = data;
const opening = 'start' in document.body.dataset ? 0 : (marks.at(-1) ?? entries.length - 1);
// The page's address may name an entry: `trace.html#12`.
const askedFor = entries[Number(location.hash.slice(1) || -1)]?.index;
const extras = { sentence: element('sentence').textContent };

document.querySelector<HTMLElement>('.turns :checked')?.focus();
run.addEventListener('moved', () =>
  element<ClusterView>('cluster').show(data, currentPicture().cursor, extras),
);
showRun(data, askedFor ?? opening);

document.addEventListener('keydown', pressInRun);
document.querySelector('.turns')?.addEventListener('change', ({ target }) => {
  const turn = turns?.[Number((target as HTMLInputElement).value)];
  if (turn !== undefined) currentPicture().goTo(currentPicture().layout.shownFrom(turn.to - 1, -1));
});
