import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { deck } from '../../../apps/slides/deck.ts';
import { serveSlides, type SlidesServer } from '../../../apps/slides/slides-server.ts';
import { spawnCommand } from '../command.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { fetchUnpooled } from '../fetch-unpooled.ts';

const folder = new URL('../../../../slides/', import.meta.url);
const files = readdirSync(folder).filter((file) => /^\d\d-.*\.md$/.test(file));

// What fits on a slide of 1280×720; slides/style.css sets the three sizes of letters.
const columns = 74;
const columnsByClass: Readonly<Record<string, number>> = { 'large-code': 66, 'wide-code': 77 };
const linesOfCode = 17;

describe('the server of the slides', () => {
  let server: SlidesServer;
  beforeAll(async () => {
    server = await serveSlides({ port: 0 });
  });
  afterAll(() => server.close());

  async function page(path: string): Promise<string> {
    const response = await fetchUnpooled(new URL(path, server.url));
    expect(response.status, path).toBe(200);
    return response.text();
  }

  test('serves the page', async () => {
    expect(await page('/')).toContain('src="./player/main.ts"');
  });

  test('serves everything that the page loads, reveal.js and its styles included', async () => {
    const scripts = await Promise.all(['/player/main.ts', '/player/create-reveal.ts'].map(page));
    const imports = [...scripts.join('\n').matchAll(/^import .* from "([^"]+)"/gm)].map(
      (found) => found[1] ?? '',
    );
    expect(imports.join('\n')).toMatch(/reveal\.mjs/);
    for (const path of imports) expect(await page(path)).not.toBe('');
    expect(await page('/style.css')).toContain('.reveal .slides section');
  });

  test.each(files)('serves %s to the page, which lists it without being told', async (file) => {
    expect(await page('/@id/__x00__kata:decks')).toContain(deck(read(file)).title);
  });

  test('answers 404 to an address that is not there', async () => {
    expect((await fetchUnpooled(new URL('/nothing-here', server.url))).status).toBe(404);
  });

  test('takes the next free port when the first is taken', async () => {
    const second = await serveSlides({ port: server.port });
    expect(second.port).toBeGreaterThan(server.port);
    await second.close();
  });
});

describe('npm run slides', () => {
  // On Windows a signal from another process ends a program without asking it.
  test.skipIf(process.platform === 'win32')('says where the slides are, until Ctrl-C', async () => {
    const child = spawn(
      process.execPath,
      [join(ROOT, 'harness/cli/launch.js'), 'slides', '--port=0'],
      {
        stdio: ['ignore', 'pipe', 'inherit'],
      },
    );
    const ended = once(child, 'exit');
    const [line] = await once(createInterface(child.stdout), 'line');
    expect(line).toMatch(/^Slides: http:\/\/localhost:\d+\/ \(Ctrl-C ends them\)$/);
    child.kill('SIGINT');
    expect(await ended).toEqual([0, null]);
  });

  test('without a Chromium it says what is missing, and what to do', () => {
    const { exitCode, stderr } = spawnCommand(['slides', '--pdf'], {
      env: { KATA_CHROMIUM: 'nowhere' },
    });
    expect(stderr).toMatch(/^Printing needs Chromium.*\nNext: .*npm run slides -- --build/);
    expect(exitCode).toBe(2);
  });
});

test('there is a welcome deck', () => {
  expect(files).toContain('00-welcome.md');
});

describe.each(files)('the deck %s', (file) => {
  const { title, slides } = deck(read(file));

  test('has a title', () => {
    expect(title).not.toBe('');
  });

  test.each(slides.map((slide, at) => ({ at: at + 1, ...slide })))(
    'slide $at has text, speaker notes, and code that fits',
    ({ text, notes }) => {
      expect(withoutComments(text).trim()).not.toBe('');
      expect(notes ?? '', 'one `Note:` at the start of a line, with text after it').not.toBe('');
      const limit = columnsByClass[/class="[\w ]*?(\w+-code)/.exec(text)?.[1] ?? ''] ?? columns;
      for (const block of codeBlocks(text)) {
        expect(block.language, 'a code block names its language').not.toBe('');
        expect(block.lines.length).toBeLessThanOrEqual(linesOfCode);
        expect(block.lines.filter((line) => [...line].length > limit)).toEqual([]);
      }
    },
  );
});

test('a deck is cut into slides and notes, whatever its line endings', () => {
  const text =
    '# Clocks\n\nNote:\nhello\n\n---\n\n## One\n\n--\n\n## Below one\n\nNote:\nslow down\n';
  for (const endings of [text, text.replaceAll('\n', '\r\n')]) {
    const { title, slides } = deck(endings);
    expect(title).toBe('Clocks');
    expect(slides.map((slide) => slide.notes)).toEqual(['hello', undefined, 'slow down']);
  }
});

function read(file: string): string {
  return readFileSync(new URL(file, folder), 'utf8');
}

function withoutComments(text: string): string {
  return text.replaceAll(/<!--.*?-->/gs, '');
}

function codeBlocks(text: string): { language: string; lines: string[] }[] {
  const fenced = text.matchAll(/^```(.*)\n(?:([^]*?)\n)?```$/gm);
  return [...fenced].map(([, language, code]) => ({
    language: language ?? '',
    lines: (code ?? '').split('\n'),
  }));
}
