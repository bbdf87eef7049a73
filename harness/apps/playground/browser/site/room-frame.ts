// In a workshop, the playground is in a frame of the room's page (harness/apps/room/browser/attendee.ts). That page
// decides what leaves the laptop. It hears where the attendee is, and says which exercise the class is at.
import type { FramePlace, RoomExercise } from '../../../room/report.ts';
import { formatAddress, type PageLocation } from '../../address.ts';

/** Posts a message to the room's page, if there is one. */
export function postToRoom(message: object): void {
  // With '/', only a page from the same server gets the message.
  if (window.parent !== window) window.parent.postMessage(message, '/');
}

export function reportPlace(place: PageLocation): void {
  if (place.kind !== 'stage') return postToRoom({ stage: 'home', hash: '' } satisfies FramePlace);
  const { entry, stage, path } = place;
  const hash = formatAddress(entry.name, stage, path);
  const reported: FramePlace = entry.outage
    ? { stage: 'outage', hash, outage: entry.id }
    : { stage, hash, exercise: entry.id };
  postToRoom(reported);
}

/** Calls `heard` with the id of the class's exercise, whenever the room's page names it. */
export function listenToRoom(heard: (exercise: string | undefined) => void): void {
  if (window.parent === window) return;
  window.addEventListener('message', ({ source, origin, data }) => {
    if (source === window.parent && origin === location.origin)
      heard((data as RoomExercise).roomExercise);
  });
}
