// @ts-check

/** Wraps and indents paragraphs for a screen of 80 columns. */
export function inLines(/** @type {readonly string[]} */ paragraphs) {
  return paragraphs.map((each) => each.replace(LINE, ' $1\n')).join('');
}

/** As many words as fit into a line. A command stays in one piece. */
const LINE = /(.{1,78}|\S+)(?:(?<!npm|npm test) |$)/g;
