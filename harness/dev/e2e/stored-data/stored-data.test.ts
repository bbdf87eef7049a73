// The guard of the promise that stored data opens in every later release. README.md says how to add a row.
import { describe, expect, test } from 'vitest';
import { EARLIER_RELEASES, OUTAGE_LINKS, PAXOS_LINK } from './earlier-releases.ts';
import { readBrowserData, readFixture, readTexts } from './fixtures.ts';
import { openStoredDownload, openStorage } from './open-browser-work.ts';
import {
  gradeAfresh,
  regradeAssignment,
  rejoinRoom,
  openLastHandOut,
  openCollection,
  openProgress,
  openRoom,
  replayFailure,
  takeOverQuestions,
} from './open-files.ts';
import { openKeptRun } from './open-kept-run.ts';
import {
  openBreakItLink,
  openCatchLink,
  openLabLink,
  openOutageLink,
  openSharedLink,
} from './open-links.ts';

type Row = readonly [what: string, open: () => unknown, contents: unknown];

const QUORUM = '00-majority-quorum';
const CLOCK = '01-lamport-clock';

/** The digests of the code that was typed in for the recordings. */
const CODE = { idea: '2ef32173', wrongQuorum: '38add22e', quorum: '8187e11c', clock: 'af40ea4b' };

const LINKS = readTexts('0.15.0/links.json');
const CHECKOUT = readTexts('0.15.0/checkout.json');
const ATTEMPT_PATH = `exercises/${QUORUM}/majority-quorum.ts`;
/** The fixtures' wrong majority got 10 points and now gets 35, so `grade` asks before it changes a mark. */
const OTHER_POINTS = expect.stringMatching(/^Since the last run, .*35 instead of 10/);
const WRONG_ATTEMPT = { [ATTEMPT_PATH]: CHECKOUT[ATTEMPT_PATH]! };
const COLLECTION = '.kata/room/2027-01-05T22-06-37';

const FAILURE = {
  exitCode: 1,
  story: ['true-outcome', 'anna counted 1 of 2 votes as a majority'],
  hasItsRun: true,
};

/** The progress of the visitor in the recordings. */
const TICKS = {
  lessonsRead: ['06', '13'],
  brokenRules: ['vote-only-once'],
  labAnswers: ['reverse'],
  outagesCaused: [],
  bestRun: { bugs: 5, rows: 1, hash: LINKS['catchTheBugs'] },
  caughtBugs: [
    'sends its promise to all acceptors',
    'replies with its old promise',
    'reports an empty proposal if it accepted nothing',
    'asks the first majority only',
    'counts half as a majority',
  ],
};

const ATTEMPTS_IN_TERMINAL = {
  [`${QUORUM}/majority-quorum.ts`]: CODE.wrongQuorum,
  [`${CLOCK}/lamport-clock.ts`]: CODE.clock,
};

const OF_0_15_0: readonly Row[] = [
  [
    "an attendee's progress",
    () => openProgress('0.15.0/checkout.json'),
    { current: QUORUM, green: [CLOCK], hintsShown: 1, kept: [['001', CODE.quorum, 'your code']] },
  ],
  ['the last failure', () => replayFailure(CHECKOUT), FAILURE],
  [
    'a token',
    () =>
      replayFailure(WRONG_ATTEMPT, '--token', readFixture('0.15.0/token.txt').toString().trim()),
    FAILURE,
  ],
  [
    "a browser's storage",
    () => openStorage({ localStorage: readTexts('0.15.0/local-storage.json') }),
    {
      work: [
        {
          code: CODE.wrongQuorum,
          versions: [CODE.idea, CODE.quorum],
          score: { points: 10, isGreen: true },
        },
        { code: CODE.clock, versions: [], score: { points: 100, isGreen: true } },
      ],
      ...TICKS,
    },
  ],
  [
    'the ZIP of "Download all"',
    () => openStoredDownload('0.15.0/my-kata.zip'),
    {
      // Its points don't say which code earned them, so the page tests that code again.
      inBrowser: [
        { code: CODE.wrongQuorum, versions: [], score: undefined },
        { code: CODE.clock, versions: [], score: undefined },
      ],
      ticks: {
        lessonsRead: [],
        brokenRules: [],
        labAnswers: [],
        outagesCaused: [],
        caughtBugs: [],
      },
      inTerminal: ATTEMPTS_IN_TERMINAL,
    },
  ],
  ['a link to code', () => openSharedLink(LINKS['code']!), { exercise: CLOCK, code: CODE.clock }],
  [
    'a link to a broken guarantee',
    () => openSharedLink(LINKS['failure']!),
    { exercise: QUORUM, code: CODE.wrongQuorum, guarantee: 'majority' },
  ],
  [
    'a link to a generated run',
    () => openSharedLink(LINKS['replay']!),
    {
      exercise: QUORUM,
      code: CODE.wrongQuorum,
      guarantee: 'true-outcome',
      seed: 2024,
      values: [[], [{ waitMs: 0, replica: 'r2', answer: 'yes' }]],
    },
  ],
  [
    'a link to a run that was played by hand',
    () => openSharedLink(LINKS['whatIf']!),
    {
      exercise: QUORUM,
      code: CODE.wrongQuorum,
      guarantee: 'never-two-winners',
      route: { steps: 3, last: 'r1 crashes' },
    },
  ],
  [
    'a link to a lab',
    () => openLabLink(LINKS['lab']!),
    {
      exercise: '13-commit-wait',
      stage: 'lab',
      question: 'reverse',
      chosen: { offMs: 2 },
      notice: '',
    },
  ],
  [
    'a link to a game of "Break it"',
    () => openBreakItLink(LINKS['breakIt']!),
    {
      exercise: '06-raft-leader-election',
      stage: 'break',
      game: 'vote-only-once',
      moves: [
        's1-election-timeout',
        's2-election-timeout',
        's1-s2-requestvote',
        's2-s1-requestvotereply',
        's2-s3-requestvote',
        's3-s2-requestvotereply',
      ],
    },
  ],
  [
    'a link to a run of "Catch the bugs"',
    () => openCatchLink('05', LINKS['catchTheBugs']!),
    [['p1 prepares', { a1: 'promises', a2: 'promises', a3: 'promises' }]],
  ],
  [
    "a room's address and day",
    () => openRoom('0.15.0/room.json', new Date('2027-01-05T22:10Z')),
    {
      address: {
        word: 'hqxqnv',
        secret: '5bfac2bde73fac1c9cf3df101944f301',
        ports: [41683, 40445],
        host: '127.0.0.1:41683',
      },
      agenda: 'first-session',
      stop: `${QUORUM}/write`,
      taught: [QUORUM],
      timerMs: 840_000,
      collectsIn: `/home/ada/kata/${COLLECTION}`,
      names: ['Ada', 'Bob'],
      progress: [
        { name: 'Ada', points: { [QUORUM]: 100 }, needsHelp: false },
        { name: 'Bob', points: { [QUORUM]: 10 }, needsHelp: true, stuckAt: 'majority' },
      ],
    },
  ],
  [
    "a room's collection",
    () => openCollection('0.15.0/room.json', COLLECTION),
    {
      taught: [QUORUM],
      handedIn: [['Ada', 'p01-ada', { [QUORUM]: 100 }]],
      absent: [['Bob', { [QUORUM]: 10 }]],
      graded: [
        ['Ada', 100],
        ['Bob', 'not handed in'],
      ],
    },
  ],
  [
    "an assignment's folder",
    () => regradeAssignment('0.15.0/assignment.json', 'week-1'),
    {
      exitCode: 0,
      question: OTHER_POINTS,
      recorded: [
        ['101', 83.75],
        ['102', 100],
        ['103', 90],
        ['104', 0],
      ],
      column: 'Week 1 (501)',
      decisions: [
        ['Lee, Ada', '85', '', '16', 'Only step 1 is wrong, and it’s a small slip.'],
        ['Kim, Bob', 'B', '', 'excused', ''],
        ['Diaz, Cleo', '', '10', '20', 'Two days late.'],
        ['Roy, Dan', '0', '', '0', ''],
      ],
      upload: [
        ['Points Possible', '100'],
        ['Lee, Ada', '83.75'],
        ['Kim, Bob', '100'],
        ['Diaz, Cleo', '90'],
        ['Roy, Dan', '0'],
      ],
      isSameUpload: true,
    },
  ],
  [
    'a questions file with its corrections and its quiz',
    () => takeOverQuestions('0.15.0/questions.json', 'week-2', '00'),
    {
      exitCode: 0,
      question: OTHER_POINTS,
      changedFiles: [],
      settings: '00 score=quiz of=90 share=40%\nseed=4711\ncap=50\ncolumn=Week 1\n',
      decisions: [
        ['Kim, Bob', 'B', 'excused', 'A brace was missing.'],
        ['Lee, Ada', '85', '45', 'Only a slip.'],
      ],
      keptPapers: ['sheets.html', 'key.html'],
      recorded: [
        ['101', 85],
        ['101', 71],
        ['102', 100],
      ],
      upload: [
        ['Points Possible', '100'],
        ['Lee, Ada', '71'],
        ['Kim, Bob', '100'],
      ],
    },
  ],
  [
    'a run that the library has kept',
    () => openKeptRun('0.15.0/kept-run.json'),
    [
      'invariant failed: charged twice',
      "shop.pay('tea') at 0 ms",
      '1st message billing→shop: lost',
    ],
  ],
];

const LINKS_OF_0_16_0 = readTexts('0.16.0/links.json');
const ASSIGNMENTS = '0.16.0/assignments.json';
const DURING_THE_DAY = new Date('2027-01-09T17:12Z');
const SECOND_COLLECTION = '.kata/room/2027-01-09T17-09-13';

const WORK_WITH_VERSIONS = [
  {
    code: CODE.wrongQuorum,
    versions: [CODE.idea, CODE.quorum],
    score: expect.objectContaining({ points: 10, isGreen: false }),
  },
  {
    code: CODE.clock,
    versions: [CODE.clock],
    score: expect.objectContaining({ points: 100, isGreen: true }),
  },
];

const OF_0_16_0: readonly Row[] = [
  [
    "an attendee's progress, with code from elsewhere",
    () => openProgress('0.16.0/checkout.json'),
    {
      current: QUORUM,
      green: [CLOCK],
      hintsShown: 1,
      kept: [
        ['001', CODE.clock, 'code from elsewhere'],
        ['002', CODE.quorum, 'your code'],
      ],
    },
  ],
  [
    'the note of the last hand-out',
    () => openLastHandOut('0.16.0/checkout.json'),
    '/home/ada/for-class',
  ],
  ['the last failure', () => replayFailure(readTexts('0.16.0/checkout.json')), FAILURE],
  [
    "a browser's storage with its versions",
    () => openStorage(readBrowserData('0.16.0/browser.json')),
    { work: WORK_WITH_VERSIONS, ...TICKS, outagesCaused: ['chatgpt'] },
  ],
  [
    'the ZIP of "Download all" with its versions',
    () => openStoredDownload('0.16.0/my-kata.zip'),
    {
      inBrowser: WORK_WITH_VERSIONS,
      ticks: { ...TICKS, outagesCaused: ['chatgpt'] },
      inTerminal: ATTEMPTS_IN_TERMINAL,
    },
  ],
  [
    'a link to code',
    () => openSharedLink(LINKS_OF_0_16_0['code']!),
    { exercise: CLOCK, code: CODE.clock },
  ],
  [
    'a link to a broken guarantee',
    () => openSharedLink(LINKS_OF_0_16_0['failure']!),
    { exercise: QUORUM, code: CODE.wrongQuorum, guarantee: 'majority' },
  ],
  [
    'a link to a run of an outage',
    () => openOutageLink(LINKS_OF_0_16_0['outage']!),
    {
      exercise: 'chatgpt',
      stage: 'break',
      moves: [
        'anna → app: open',
        'anna closes the page',
        'anna → app: close',
        'ben → app: open',
        "app → redis: get anna's titles",
        "redis → app: anna's titles",
      ],
    },
  ],
  [
    "a room's day with a contest and a namesake",
    () => openRoom('0.16.0/room.json', DURING_THE_DAY),
    {
      address: {
        word: 'a5txmc',
        secret: '9fc6eaec23808702c00774ff39c901d7',
        ports: [44165, 34615],
        host: '127.0.0.1:44165',
      },
      agenda: 'first-session',
      stop: `${QUORUM}/write`,
      taught: [QUORUM],
      timerMs: 840_000,
      collectsIn: `/home/ada/kata/${SECOND_COLLECTION}`,
      names: ['Ada', 'Bob', 'Ada 2'],
      progress: [
        { name: 'Ada', points: { [QUORUM]: 100 }, needsHelp: false },
        { name: 'Bob', points: { [QUORUM]: 10 }, needsHelp: true, stuckAt: 'majority' },
        { name: 'Ada 2', points: { [QUORUM]: 0 }, needsHelp: false, stuckAt: 'majority' },
      ],
      bestRuns: [['05-single-value-paxos', 5]],
    },
  ],
  [
    "the room for an attendee's stored key",
    () =>
      rejoinRoom('0.16.0/room.json', readBrowserData('0.16.0/room-browser.json'), DURING_THE_DAY),
    { knownAs: 'Bob', people: ['Ada', 'Ada 2', 'Bob'] },
  ],
  [
    "a room's collection",
    () => openCollection('0.16.0/room.json', SECOND_COLLECTION),
    {
      taught: [QUORUM],
      handedIn: [['Ada', 'p01-ada', { [QUORUM]: 100 }]],
      absent: [
        ['Bob', { [QUORUM]: 10 }],
        ['Ada 2', { [QUORUM]: 0 }],
      ],
      graded: [
        ['Ada', 100],
        ['Bob', 'not handed in'],
        ['Ada 2', 'not handed in'],
      ],
    },
  ],
  [
    "an assignment's folder with a correction, penalties and answers",
    () => regradeAssignment(ASSIGNMENTS, 'week-1'),
    {
      exitCode: 0,
      question: OTHER_POINTS,
      // The first two are from the run before the decisions.
      recorded: [
        ['101', 110],
        ['103', 200],
        ['101', 185],
        ['102', 200],
        ['103', 185],
        ['104', 100],
      ],
      column: 'Week 1 (501)',
      decisions: [
        ['Lee, Ada', '85', '', '', 'Only step 1 is wrong, and it’s a small slip.'],
        ['Lee, Ada', '', '', '', ''],
        ['Kim, Bob', 'B', '', '', ''],
        ['Kim, Bob', '', '', '', ''],
        ['Diaz, Cleo', '', '10', '', 'Two days late.'],
        ['Diaz, Cleo', '', '5%', '', ''],
        ['Roy, Dan', '', '', '', ''],
        ['Roy, Dan', '', '', '', ''],
        ['Wu, Eve', '', '', '', ''],
        ['Wu, Eve', '', '', '', ''],
        ['Missing exercises', 'A', '', '', ''],
        ['Late policy', 'A', '', '', ''],
      ],
      // Eve's mark was entered in Canvas by hand.
      upload: [
        ['Points Possible', '200'],
        ['Lee, Ada', '185'],
        ['Kim, Bob', '200'],
        ['Diaz, Cleo', '185'],
        ['Roy, Dan', '100'],
      ],
      isSameUpload: true,
    },
  ],
  [
    "an assignment's folder whose first upload was imported",
    () => regradeAssignment(ASSIGNMENTS, 'week-3'),
    {
      exitCode: 0,
      recorded: [
        ['101', 100],
        ['102', 100],
      ],
      column: 'Week 3 (503)',
      decisions: [
        ['Lee, Ada', '', '', '', ''],
        ['Kim, Bob', '', '', '', ''],
      ],
      upload: [
        ['Points Possible', '100'],
        ['Kim, Bob', '100'],
      ],
      isSameUpload: true,
    },
  ],
  [
    'a class that has handed in everything on time',
    () => gradeAfresh(ASSIGNMENTS, 'week-2'),
    {
      exitCode: 0,
      questions: [],
      uploadText: readTexts(ASSIGNMENTS)['week-2/results/upload.csv']!.replace(
        '"A",10\n',
        '"A",35\n',
      ),
    },
  ],
];

/** By outage, what its links of all earlier releases have in them. */
const OUTAGE_RUNS: Readonly<Record<string, object>> = {
  chatgpt: { guarantee: 'own-chats', route: { steps: 7, last: "app → ben: anna's titles" } },
  flexcoin: { guarantee: 'covered-only', route: { steps: 8, last: 'bank → database: take 7' } },
  quickwit: { guarantee: 'stays-dead', route: { steps: 6, last: 'node2 → node1: heartbeat 1' } },
  wolverine: {
    guarantee: 'soon-and-together',
    route: { steps: 4, last: 'sender waits, and one second passes' },
  },
};

const UP_TO_0_14_0: readonly Row[] = [
  ...Object.entries(EARLIER_RELEASES).flatMap(([commit, { token, lastFailure }]): Row[] => [
    [
      `the last failure of ${commit}`,
      () => replayFailure({ ...WRONG_ATTEMPT, '.kata/last-failure.json': lastFailure }),
      FAILURE,
    ],
    [
      `the token of ${commit}`,
      () => replayFailure(WRONG_ATTEMPT, '--token', token),
      // Tokens up to 0.5.0 begin with an `e`, and only have the seed, from which the run is found again.
      token.startsWith('e') ? { ...FAILURE, hasItsRun: false } : FAILURE,
    ],
  ]),
  ...OUTAGE_LINKS.map(([commit, link]): Row => {
    const exercise = link.slice(1, link.indexOf('='));
    return [
      `the link of ${commit} to ${exercise}`,
      () => openSharedLink(link),
      { exercise, ...OUTAGE_RUNS[exercise] },
    ];
  }),
  [
    'the link of 811bf451 to a counterexample',
    () => openSharedLink(PAXOS_LINK),
    {
      exercise: '05-single-value-paxos',
      code: 'c1ecb6dc',
      guarantee: 'every-order',
      seed: 2024,
      values: [],
      route: { steps: 18, last: 'a2 → p1: promise 2.p1, accepted 0 in 1.p2' },
    },
  ],
];

describe.each([
  ['0.16.0', OF_0_16_0],
  ['0.15.0', OF_0_15_0],
  ['earlier releases', UP_TO_0_14_0],
])('of %s,', (_, rows) => {
  test.for(rows)('%s opens with all that was in it', async ([, open, contents]) => {
    expect(await open()).toEqual(contents);
  });
});
