// reveal.js's speaker view, which the key S opens. It has a copy of the deck, and moves the deck whenever that copy moves.
import type { RevealPlugin } from 'reveal.js';
import Notes from 'reveal.js/plugin/notes';

/**
 * The copy opens at the first step of the current slide, and is only told the right step once it's ready. It has to
 * keep quiet until then, or it would take the deck back to that first step.
 */
const quietStart: RevealPlugin = {
  id: 'quiet-start',
  init(reveal) {
    if (!reveal.getConfig().postMessageEvents) return;
    reveal.configure({ postMessageEvents: false });
    reveal.on('ready', () => reveal.configure({ postMessageEvents: true }));
  },
};

export const SPEAKER_VIEW_PLUGINS = [Notes, quietStart];
