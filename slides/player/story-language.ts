// Syntax highlighting for a counterexample that a slide quotes in a ```story block. What broke stands out, and the
// times step back. Without these colours, the one mark that matters is hard to find in a projected diagram.

interface Highlighter {
  registerLanguage(name: string, definition: () => object): void;
}

/** Registers the language `story` with highlight.js, which reveal.js uses for blocks of code. */
export function storyLanguage(highlighter: Highlighter): void {
  highlighter.registerLanguage('story', () => ({
    contains: [
      { scope: 'story-broken', match: /✗.*/ },
      { scope: 'story-holds', match: /✓.*/ },
      { scope: 'story-fault', match: /·.*/ },
      { scope: 'story-names', match: /^ +ms .*/ },
      { scope: 'story-time', match: /^[ ⋮]+\d+(?= )/ },
      { scope: 'story-command', match: /npm (start|test|run)\b(?: ?\S+)*/ },
    ],
  }));
}
