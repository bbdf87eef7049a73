// The script of the projector's page, which is one stage. Opened from the instructor's page, it also takes the
// clicker's keys. The public page only follows.
import { element, fill } from '../../../web/dom.ts';
import type { Overview, Projected } from '../overview.ts';
import { Blanking } from './blanking.ts';
import { listenToClicker } from './clicker.ts';
import { follow, followProjection, mayLead } from './follow.ts';
import { PAGE_SIZE, RoomStage } from './stage.ts';
import { steer, type SteeringView } from './steering.ts';
import { followUpdate } from './update.ts';

const blanking = new Blanking((isBlank) => document.body.classList.toggle('black', isBlank));
const onKey = listenToClicker((command) => {
  if (command === 'blank') blanking.toggle();
  if (command === 'full screen') document.documentElement.requestFullscreen().catch(() => {});
  steering?.obey(command);
});
const stage = new RoomStage(element('stage'), { isPreview: false, onKey });
const page = {
  show(...asked: Parameters<RoomStage['show']>) {
    blanking.moveTo(...asked);
    return stage.show(...asked);
  },
  draw({ clock, stop, isConfirming }: Projected & Partial<SteeringView>) {
    // With a mirrored display, the instructor sees no other window, and would take the first press for a lost one.
    fill('again', isConfirming ? 'Press again to end the clock' : '');
    stage.update({ clock });
    // Tests wait for this, and for the stage's own marks.
    document.body.dataset['stop'] = stop?.id ?? '';
  },
};
const steering = mayLead() ? steer(page) : undefined;
if (steering === undefined) followProjection(page);
follow<Overview>(
  location.pathname.replace(/screen$/, 'overview'),
  (overview) => {
    if (followUpdate(overview.build, () => steering?.saveMoves())) return;
    stage.update({ overview, isLost: false, isGone: false });
  },
  // Nobody should type an address that's dead.
  (isGone) =>
    stage.update(isGone ? { isGone, isLost: true, overview: undefined } : { isLost: true }),
);
window.addEventListener('resize', scalePages);
scalePages();

function scalePages(): void {
  const scale = Math.min(innerWidth / PAGE_SIZE.width, innerHeight / PAGE_SIZE.height);
  document.body.style.setProperty('--page-scale', String(Math.max(1, scale)));
}
