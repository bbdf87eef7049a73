import { diagram, lineUp } from '../../harness/web/stage/diagram.ts';
import { timeLine } from '../../harness/web/stage/time-line.ts';
import { drawLoadBars } from './load-bars.ts';

/** The pictures of exercise 19 that don't come from a run, by name. */
export const overload: Readonly<Record<string, string>> = {
  'expired-backlog': diagram({
    ring: 124,
    shapes: { expired: 'burst' },
    figures: lineUp(220, [90, 1030], {
      client: { is: 'person', below: 'still waits' },
      server: 'fully busy',
    }),
    arrows: [
      { from: 'client', to: [210, 220] },
      { from: [870, 220], to: 'server' },
    ],
    labels: [
      [540, 150, '**the queue**'],
      [540, 220, '[new] [expired] [expired] [expired] [expired]'],
      [590, 310, '✗ their clients have given up'],
    ],
  }),
  'retry-loop': diagram({
    ring: 124,
    figures: lineUp(200, [200, 952], {
      client: {
        is: 'person',
        above: '**80 requests** a second',
        below: 'times out, so it tries\neach one three times',
      },
      server: { above: 'can do **100** a second', below: 'falls behind, so\nits queue grows' },
    }),
    arrows: [
      { from: 'client', to: 'server', says: '==240 tries== a second' },
      { from: 'server', to: 'client', says: '✗ every reply is too late', is: 'bad' },
    ],
  }),
  'two-defences': diagram({
    ring: 124,
    shapes: { token: 'burst' },
    figures: lineUp(230, [210, 942], {
      client: {
        is: 'person',
        above: '**its budget**\n[token] [token]',
        below: 'gives up if it\nhas no token left',
      },
      server: {
        above: '**its queue**\n[try] [try] [try]',
        below: 'refuses if it is full,\nand skips some tries',
      },
    }),
    arrows: [
      { from: 'client', to: 'server', says: 'a retry **costs a token**' },
      { from: 'server', to: 'client', says: 'a reply, **in time or too late**' },
    ],
  }),
  'load-and-capacity': drawLoadBars([
    ['**No budget**,\nall tries fail', 160],
    ['**A budget**,\nall tries fail', 0],
    ['**A budget**,\nmost succeed', 8],
  ]),
  'hopeless-request': timeLine({
    rows: ['oldest', 'newer', 'server'],
    spans: [
      ['oldest', 0, 30, 'deadline in 5 ms', 'bad'],
      ['newer', 0, 72, 'deadline in 12 ms', 'good'],
      ['server', 0, 60, 'the work takes 10 ms'],
    ],
    words: [
      ['oldest', 88, '✗ drop it', 'bad', 'close'],
      ['newer', 88, '✓ begin it', 'good', 'close'],
    ],
  }),
  'retry-chain': diagram({
    size: 'side',
    figures: {
      ...lineUp(150, [170, 536], { s1: { above: 'one request' }, s2: {} }),
      ...lineUp(430, [170, 536], { db: { is: 'silent', below: 'gets [?] tries' }, s3: {} }),
    },
    arrows: [
      { from: 's1', to: 's2', says: '3 tries' },
      { from: 's2', to: 's3', says: '3 tries each', side: 'left' },
      { from: 's3', to: 'db', says: '3 tries each' },
    ],
  }),
};
