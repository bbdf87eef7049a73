// Draws a run: a lane with the roles of each server, and one that shows when the cluster works.
import type { LabMark, LabTimeline, ProcessId } from '#harness';
import { joinIntoBars } from '../../../shared/lab-bars.ts';
import { cutAtMs } from '../networks.ts';
import type { RecordedRun, Spell } from './recorded-run.ts';
import { MENDED_AT_MS, SERVERS, type StallSettings, UNTIL_MS } from './settings.ts';

/** The time between two samples, which is less than a pixel. */
const STEP_MS = 5;

type Sample = Omit<LabMark, 'from' | 'to'> | undefined;

const WORKS: Sample = { look: 'good', text: 'works', says: 'There is a usable leader.' };
const STALLS: Sample = {
  look: 'bad',
  text: 'stalls',
  says: 'There is no usable leader, so no write can succeed.',
};

export function drawRun({ histories }: RecordedRun, { cut, isMended }: StallSettings): LabTimeline {
  const roles = SERVERS.map((id) => sampleRoles(id, histories[id]!.spells));
  const label = cut.length === 1 ? '1 link is cut' : `${cut.length} links are cut`;
  return {
    untilMs: UNTIL_MS,
    fault:
      cut.length > 0 ? { from: cutAtMs, to: isMended ? MENDED_AT_MS : UNTIL_MS, label } : undefined,
    lanes: [
      ...SERVERS.map((id, nth) => ({
        label: id,
        detail: `log ${histories[id]!.atCut.entries}→${histories[id]!.log.length}`,
        smallPrint: 'detail' as const,
        marks: joinIntoBars(roles[nth]!, STEP_MS),
      })),
      { label: 'cluster', above: 'rule', marks: joinIntoBars(sampleCluster(roles), STEP_MS) },
    ],
    legend: [
      ['leads', 'usable leader'],
      ['hollow', 'leader without a majority'],
      ['second', 'starts a term'],
      ['faint', 'only asks'],
      ['good', 'works'],
      ['bad', 'stalls'],
    ],
  };
}

function sampleRoles(id: ProcessId, spells: readonly Spell[]): readonly Sample[] {
  const samples = Array<Sample>(UNTIL_MS / STEP_MS).fill(undefined);
  for (const [nth, spell] of spells.entries()) {
    const end = Math.ceil((spells[nth + 1]?.at ?? UNTIL_MS) / STEP_MS);
    samples.fill(describeRole(id, spell), Math.ceil(spell.at / STEP_MS), end);
    if (spell.state !== 'leader') continue;
    const says = `${id} leads term ${spell.term}, but no majority has answered lately.`;
    const uselessFrom = Math.ceil(Math.max(spell.at, spell.usableUntil) / STEP_MS);
    samples.fill(
      { look: 'hollow', text: 'leads, but no majority answers', says },
      uselessFrom,
      end,
    );
  }
  return samples;
}

function describeRole(id: ProcessId, { state, term, follows }: Spell): Sample {
  switch (state) {
    case 'leader':
      return {
        look: 'leads',
        text: 'leads',
        says: `${id} leads term ${term}, and a majority answers it.`,
      };
    case 'candidate':
      return { look: 'second', says: `${id} has heard no leader, and has started term ${term}.` };
    case 'pre-candidate':
      return {
        look: 'faint',
        text: 'asks whether it would win',
        says: `${id} asks whether it would win, and stays in term ${term}.`,
      };
    case 'follower':
      if (follows === undefined) return undefined;
      return {
        look: 'plain',
        text: `follows ${follows}`,
        says: `${id} follows ${follows} in term ${term}.`,
      };
  }
}

/** The time before the first leader stays blank, because it isn't a stall. */
function sampleCluster(roles: readonly (readonly Sample[])[]): readonly Sample[] {
  const hasLeader = roles[0]!.map((_, nth) => roles.some((own) => own[nth]?.look === 'leads'));
  const samples: Sample[] = hasLeader.map((isLed) => (isLed ? WORKS : STALLS));
  return samples.fill(undefined, 0, Math.max(0, hasLeader.indexOf(true)));
}
