import { drawnAs, example, exhaustive, liveness, safety, yourRuns } from '#harness';
import { smallSystems } from './checks/cluster.ts';
import { drawing, withCheckQuorum, withPreVote, withStickiness } from './checks/figures.ts';
import { anyRun, covers, coversOfCalm, inTheLab, oneLeaderStays } from './checks/runs.ts';
import * as also from './checks/variations.ts';
import * as walks from './checks/walks.ts';
import { election } from './checks/whiteboard.ts';

drawnAs(election);

// The examples work as in exercise 06. In each of them, only one remedy is on.
//
//   yes, no        the answer to a request; silence is a no, too
//   is in 7        no, because term 7 has begun
//   ignores        ignores the request, and even its term
//   follows        hears a heartbeat, and is still in that leader's term
//   answers        hears the leader's heartbeats, and answers them
//   ·              gets the message later, or never
//
// `s1 asks about 5` is a PreVote: would s1 win term 5? A line like `s1 runs for 5` delivers the answers to s1.
//
// In the walks, the tests play all servers but one. They choose at random what happens next, and judge each event.

// ── Stickiness ───────────────────────────────────────────────────────────────────────────────────

example(
  'leader-alive',
  'A server that leads, or has heard its leader within 150 ms, ignores requests for votes.',
  { points: 10 },
  () => {
    withStickiness(`
                              s1         s2         s3
    s2 asks for votes in 4    yes                   ·            there is no leader yet
    s3 leads 5                follows    ·
    140 ms later
    s2 asks for votes in 6    ignores               ignores      s1 has heard the leader, and s3 leads
    s3 leads 5                follows    ·                       both are still in term 5
    160 ms later
    s2 asks for votes in 6    yes                   ignores      s1 hears nobody any more`);
    walks.withCandidates();
  },
);

example(
  'transfer',
  'A server that the leader picks as its successor gets votes, even from servers that hear the leader.',
  { points: 5 },
  () => {
    withStickiness(`
                              s1         s2         s3
    s3 leads 4                follows    follows
    s3 wants s2 to lead
    s2 asks for votes in 5    yes                   yes
    s2 leads 5                follows               follows`);
    walks.withSuccessors();
  },
);

// ── PreVote ──────────────────────────────────────────────────────────────────────────────────────

example(
  'ask-first',
  'A server without a leader asks all others whether it would win, before it starts a term.',
  { points: 10 },
  () => {
    withPreVote(`
                              s1         s2         s3
    s2 asks for votes in 4    yes                   ·
    s1 asks about 5                      ·          ·            nobody hears it
    s1 asks about 5                      ·          ·            so it asks again, still in term 4
    s3 asks for votes in 4    no         ·                       where it has voted for s2`);
    also.withAFreeVote();
    walks.withoutAnswers();
  },
);

example(
  'would-vote',
  'A server says yes to a PreVote if an election would help, and being asked changes nothing.',
  { points: 10 },
  () => {
    withPreVote(`
                              s1         s2         s3
    logs                      1 1 2      1 3        1 1          the term of each entry
    s1 asks about 4                      no         yes          s2's log is more up to date
    s2 asks about 4           yes                   yes          s3 may say yes to both
    s3 asks about 4           no         no`);
    withPreVote(`
                              s1         s2         s3
    s3 leads 4                follows    ·
    140 ms later
    s2 asks about 5           no                    no           s1 has heard the leader, and s3 leads
    s3 leads 4                follows    ·                       and goes on leading
    160 ms later
    s2 asks about 5           yes                   no
    s3 asks for votes in 7    yes        ·
    s2 asks about 5           is in 7               ·            s2 has to learn that
    s2 asks about 7           is in 7               ·`);
    also.withVotes();
    walks.withQuestions();
  },
);

example(
  'pre-majority',
  'A server campaigns as soon as a majority would vote for it, and not before.',
  { points: 10 },
  () => {
    withPreVote(`
                              s1         s2         s3         s4
    s1 asks about 4                      yes        ·          ·
    s1 doesn't run                                                          2 of 4 isn't a majority
    s1 asks about 4                      yes        yes        ·
    s1 runs for 4                        yes        yes        ·`);
    also.withAnswersThatDoNotCount();
    walks.withAnswers();
  },
);

// ── CheckQuorum ──────────────────────────────────────────────────────────────────────────────────

example(
  'check-quorum',
  'A leader steps down when no majority has answered it for 600 ms. Otherwise it goes on leading.',
  { points: 15 },
  () => {
    withCheckQuorum(`
                              s1         s2         s3         s4
    s1 leads 4
    s1 leads for 2000 ms                 answers    answers    ·
    s1 leads for 60 ms                   ·          ·          ·            a short silence does no harm
    s1 leads for 2000 ms                 answers    ·          answers
    s1 steps down                        answers    ·          ·            2 of 4 isn't a majority
    s1 doesn't lead                                                         although old votes arrive again`);
    walks.asALeader();
    walks.inEveryRole();
    walks.inALongLife();
  },
);

// ── All three remedies: random runs on a faulty network ──────────────────────────────────────────

safety(
  'no-term-for-nothing',
  'A term starts only if a majority would vote for the candidate. Asking changes no term and no vote.',
  { points: 10, laws: ['terms'], runs: 20, covers },
  anyRun('terms', 'votes'),
);

safety(
  'election-safety',
  'A server votes once in a term, and a term has at most one leader, chosen by a majority.',
  { points: 5, laws: ['votes', 'leaders'], runs: 20, covers },
  anyRun('votes', 'leaders'),
);

liveness(
  'one-leader-stays',
  'Once the network is calm, one server leads within three seconds, and stays the leader.',
  { points: 5, runs: 30, covers: coversOfCalm },
  oneLeaderStays,
);

// ── All three remedies: a minute in the topologies of the lab ────────────────────────────────────

example(
  'stable',
  'The leader changes at most twice a minute wherever a server with an up-to-date log can win.',
  { points: 10 },
  () => {
    inTheLab(`
                              new leaders    longest stall
    chain 1-2-3               at most 2      1800 ms         s1 and s3 lose each other
    {1,2,3} 4-2 5-3           at most 2      1800 ms         s4 reaches only s2, and s5 only s3
    {1,2,3} 4-2, 5 dead       at most 2      1800 ms         the leader s4 reaches only s2
    quorum loss               at most 2      1800 ms         everybody reaches only s1
    deaf leader               at most 2      1800 ms         s3 is heard, but hears nobody
    flapping 1-3              at most 2      1800 ms         a link goes down and up`);
  },
);

example(
  'expected-stall',
  'If only a server with an old log reaches a majority, no server leads.',
  { points: 5 },
  () => {
    inTheLab(`
                              new leaders    longest stall
    constrained               0              60000 ms        everybody reaches only s1, and its log is old`);
  },
);

// ── All three remedies: every order of events ────────────────────────────────────────────────────

exhaustive(
  'every-order',
  'No order of events makes a server vote twice in a term, or gives a term two leaders.',
  {
    points: 5,
    laws: ['votes', 'leaders'],
    covers: ['a term had two candidates', 'a server won an election'],
  },
  smallSystems,
);

// Have you caught bugs with `npm run catch 07`? Paste your run between the backticks.
yourRuns(drawing, ``);
