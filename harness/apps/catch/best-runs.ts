// Reads and writes an exercise's `best-runs.txt`, which has the best known runs for the game "Catch the bugs". The
// search (search.ts) writes the file, and the game's page takes its record and its hints from it.

/** What our search found for a game. Each run is a schedule as text. */
export interface BestRuns {
  /** The run that catches most, for each number of rows in `LEVELS`. */
  readonly records: readonly {
    readonly rows: number;
    readonly bugs: number;
    readonly run: string;
  }[];
  /** The shortest run for each bug that can be caught, by title. */
  readonly shortest: Readonly<Record<string, string>>;
}

/** The text of a `best-runs.txt`: schedules, each below the lines that say what it's good for. */
export function bestRunsText({ records, shortest }: BestRuns): string {
  const titles = (run: string) => Object.keys(shortest).filter((title) => shortest[title] === run);
  const blocks = [
    ...records.map(({ rows, bugs, run }) => `# ${rows} rows catch ${bugs}\n${run}`),
    ...[...new Set(Object.values(shortest))].map((run) =>
      [...titles(run).map((title) => `# catches: ${title}`), run].join('\n'),
    ),
  ];
  return `${[HEAD, ...blocks].join('\n\n')}\n`;
}

const HEAD =
  '# `npm run catch NN -- --search` writes this file. Know a better run? Add it at the end, and search again.';

/** Parses a `best-runs.txt`. `all` has every schedule in it, including those that somebody has added by hand. */
export function readBestRuns(text: string): BestRuns & { readonly all: readonly string[] } {
  const blocks = text.split(/\r?\n\s*?\n/).map((block) => ({
    block,
    run: block.replaceAll(/^#.*\n?|\r/gm, '').trimEnd(),
  }));
  return {
    records: blocks.flatMap(({ block, run }) => {
      const [, rows, bugs] = /^# (\d+) rows catch (\d+)/.exec(block) ?? [];
      return rows === undefined ? [] : [{ rows: Number(rows), bugs: Number(bugs), run }];
    }),
    shortest: Object.fromEntries(
      blocks.flatMap(({ block, run }) =>
        (block.match(/(?<=^# catches: ).*/gm) ?? []).map((title) => [title, run]),
      ),
    ),
    all: blocks.flatMap(({ run }) => run || []),
  };
}
