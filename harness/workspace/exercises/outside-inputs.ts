// Recognizes checks that read something besides the attempt and the seed. Nothing about such checks may be cached,
// because the same files can give another verdict next time.

/**
 * Whether source code seems to read environment variables, the real clock or unseeded randomness. It only looks at the
 * text, and says yes in doubt, because a wrong yes merely costs time.
 */
export function readsOutsideInputs(source: string): boolean {
  const code = source.replaceAll(COMMENT_LINE, '');
  // Many checks call a simulated process `process`, so that name alone says nothing.
  return (/\bprocess\b/.test(code) && OF_NODES_PROCESS.test(code)) || CLOCK_OR_CHANCE.test(code);
}

const COMMENT_LINE = /^\s*(\/\/.*|\/\*[^]*?\*\/)/gm;
const OF_NODES_PROCESS = /\b(env|argv|cwd|hrtime|getBuiltinModule)\b/;
const CLOCK_OR_CHANCE =
  /\b(Date\.now|Date\(\)|performance\.now|Math\.random|randomUUID|getRandomValues)/;
