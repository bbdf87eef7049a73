import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { NO_WAITING } from './no-waiting.ts';
import { Process } from './process.ts';
import { blameLine, whereIn } from './stack.ts';
import { RuleBroken } from './rule-broken.ts';
import { RunStopped } from './event-loop.ts';
import { Simulation } from './simulation.ts';
import { thrownBy } from './thrown-by.ts';

class Idle extends Process<unknown> {
  receive(): void {}
}

/** Every way for code of an attendee to run in the world, with `act` in it. */
const PLACES: Record<string, (act: () => unknown) => void> = {
  'the constructor': (act) => {
    class Builds extends Idle {
      constructor() {
        super();
        act();
      }
    }
    boot(Builds);
  },
  'a field initialiser': (act) => {
    class HasField extends Idle {
      field = act();
    }
    boot(HasField);
  },
  'start()': (act) => {
    class Starts extends Idle {
      override start(): void {
        act();
      }
    }
    boot(Starts);
  },
  'receive()': (act) => {
    class Receives extends Process<string> {
      override start(): void {
        this.send(this.id, 'hello');
      }
      receive(): void {
        act();
      }
    }
    boot(Receives).run();
  },
  'timeout()': (act) => {
    class Waits extends Idle {
      override start(): void {
        this.setTimer('wait', 10);
      }
      override timeout(): void {
        act();
      }
    }
    boot(Waits).run();
  },
  "the step 'serve'": (act) => {
    boot(Idle).call('p1', 'serve', () => void act());
  },
};

function boot<P extends Process<never>>(maker: new () => P): Simulation<P> {
  return new Simulation<P>({ processes: { p1: maker } }).boot();
}

const { Now } = Reflect.get(globalThis, 'Temporal');

/** Everything that isn't deterministic, and what to use instead. */
const REFUSED: readonly [called: string, act: () => unknown, instead: string][] = [
  ['Math.random()', () => Math.random(), 'Use this.random()'],
  ['crypto.randomUUID()', () => crypto.randomUUID(), 'Use this.random()'],
  ['crypto.getRandomValues()', () => crypto.getRandomValues(bytes), 'Use this.random()'],
  ['Date.now()', () => Date.now(), 'Use this.now()'],
  ['Temporal.Now.instant()', () => Now.instant(), 'Use this.now()'],
  ['Temporal.Now.timeZoneId()', () => Now.timeZoneId(), 'Name a time zone'],
  ['new Date()', () => new Date(), 'Use this.now()'],
  ['Date()', () => Date(), 'Use this.now()'],
  ['Intl.DateTimeFormat().format()', () => Intl.DateTimeFormat().format(), 'Use this.now()'],
  ['performance.now()', () => performance.now(), 'Use this.now()'],
  ['process.hrtime()', () => process.hrtime(), 'Use this.now()'],
  ['process.hrtime.bigint()', () => process.hrtime.bigint(), 'Use this.now()'],
  ['setTimeout()', () => setTimeout(nothing, 1), 'Use this.setTimer(name, ms)'],
  ['setInterval()', () => setInterval(nothing, 1), 'Use this.setTimer(name, ms)'],
  ['setImmediate()', () => setImmediate(nothing), 'Use this.setTimer(name, ms)'],
  ['queueMicrotask()', () => queueMicrotask(nothing), 'Use this.setTimer(name, ms)'],
  ['process.nextTick()', () => process.nextTick(nothing), 'Use this.setTimer(name, ms)'],
  ['fetch()', () => fetch('data:,'), 'Use this.send(to, message)'],
];
const bytes = new Uint8Array(1);
const nothing = (): void => {};

describe.each(Object.entries(PLACES))('in %s', (place, run) => {
  test.each(REFUSED)('%s is refused, and the error says what to use', (called, act, instead) => {
    const rule = ruleBrokenBy(() => run(act));
    const where = place === 'a field initialiser' ? 'the constructor' : place;
    expect(rule.message).toContain(`p1 called ${called} in ${where}. ${instead}`);
    expect(lineAt(rule.where)).toContain(called.replace(/\(\)$/, '('));
  });

  test('reports a broken rule even inside try and catch', () => {
    const hidden = (): void => {
      try {
        Math.random();
      } catch {
        // Some learners will try to silence the error.
      }
    };
    expect(ruleBrokenBy(() => run(hidden)).message).toContain('p1 called Math.random()');
  });

  test('reports it even if another error follows', () => {
    const disguised = (): void => {
      try {
        Math.random();
      } catch {
        throw new Error('something went wrong');
      }
    };
    expect(ruleBrokenBy(() => run(disguised)).message).toContain('p1 called Math.random()');
  });

  test('stops an infinite loop, and names it', () => {
    const rule = ruleBrokenBy(() => run(loopForever));
    expect(rule.message).toContain('p1 is stuck in an infinite loop in ');
    expect(lineAt(rule.where)).toContain('turn(); // the loop');
  });
});

/** As the plugin in harness/dev/editor/vitest-plugin.ts leaves `while (true) {}`. */
function loopForever(): void {
  const turn = Reflect.get(globalThis, Symbol.for('kata.turn')) as () => void;
  while (true) {
    turn(); // the loop
  }
}

test("many finite loops in many steps aren't an infinite loop", () => {
  const world = boot(Idle);
  const turn = Reflect.get(globalThis, Symbol.for('kata.turn')) as () => void;
  for (let step = 0; step < 3; step++) {
    world.call('p1', 'count', () => {
      for (let i = 0; i < 600_000; i++) turn();
    });
  }
  expect(world.trace.all('step')).toHaveLength(3);
});

test.each(REFUSED)('%s is allowed outside handlers, even after a run that it stopped', (_, act) => {
  expect(() => boot(Idle).call('p1', 'serve', () => void act())).toThrow(RunStopped);
  expect(() => tidy(act())).not.toThrow();
});

test('a clock function that was saved before the run is refused, too', () => {
  const { now } = Date;
  expect(ruleBrokenBy(() => boot(Idle).call('p1', 'serve', () => void now())).message).toContain(
    'p1 called Date.now()',
  );
});

test('Date may compute from its arguments', () => {
  boot(Idle).call('p1', 'serve', () => expect(Date.UTC(1978, 6, 1)).toBeGreaterThan(0));
});

test('Date still works with instanceof, static functions and subclasses', () => {
  expect(new Date(0)).toBeInstanceOf(Date);
  expect(Date.name).toBe('Date');
  expect(new (class Day extends Date {})(0).getTime()).toBe(0);
});

test('a handler may make a date from a number', () => {
  let iso = '';
  boot(Idle).call('p1', 'serve', () => void (iso = new Date(0).toISOString()));
  expect(iso).toBe('1970-01-01T00:00:00.000Z');
});

test('a rule broken in one run does not show up in the next', () => {
  ruleBrokenBy(() => boot(Idle).call('p1', 'serve', () => void Math.random()));
  expect(() => boot(Idle).call('p1', 'serve', () => {})).not.toThrow();
});

describe('refuses a promise', () => {
  test('from an async handler, and says how to wait instead', () => {
    class Sleeper extends Idle {
      override async start(): Promise<void> {
        await undefined;
      }
    }
    const rule = ruleBrokenBy(() => boot(Sleeper));
    expect(rule.message).toBe(`p1 returned a promise from start(). ${NO_WAITING}`);
    expect(rule.where, 'no line of the stack is to blame').toBeUndefined();
  });

  test('from an async step of a script', () => {
    const rule = ruleBrokenBy(() => boot(Idle).call('p1', 'serve', async () => {}));
    expect(rule.message).toContain("p1 returned a promise from the step 'serve'");
  });

  test('but not a value that only has a field called then', () => {
    boot(Idle).call('p1', 'serve', () => JSON.parse('{ "then": "lunch" }'));
  });
});

describe('console.log in a handler', () => {
  test.each(['log', 'info', 'warn', 'error', 'debug'] as const)(
    'console.%s becomes a line of the trace, at its virtual time',
    (name) => {
      class Chatty extends Idle {
        override start(): void {
          this.setTimer('wait', 25);
        }
        override timeout(): void {
          console[name]('seen', { by: this.id }, [1, 2]);
        }
      }
      const [log] = boot(Chatty).run().trace.all('log');
      expect(log).toMatchObject({ at: 25, process: 'p1', text: "seen { by: 'p1' } [1, 2]" });
    },
  );

  test('works in the constructor, before the process has started', () => {
    class Chatty extends Idle {
      constructor() {
        super();
        console.log('here I am');
      }
    }
    expect(boot(Chatty).trace.all('log')).toMatchObject([{ process: 'p1', text: 'here I am' }]);
  });
});

describe('the place of a broken rule', () => {
  test.each([
    ['a path', '    at City.receive (/home/me/kata/city.ts:12:7)', '/home/me/kata/city.ts:12:7'],
    ['no function', '    at /home/me/kata/city.ts:12:7', '/home/me/kata/city.ts:12:7'],
    ['async', '    at async /home/me/kata/city.ts:12:7', '/home/me/kata/city.ts:12:7'],
    [
      'a URL with a space',
      '    at f (file:///home/me/my%20kata/a.ts:1:2)',
      '/home/me/my kata/a.ts:1:2',
    ],
    ['Windows', String.raw`    at f (C:\kata\a.ts:1:2)`, 'C:/kata/a.ts:1:2'],
    ['a URL on Windows', '    at f (file:///C:/kata/a.ts:1:2)', 'C:/kata/a.ts:1:2'],
    ['parentheses', '    at City.f (/home/me/kata (1)/a.ts:1:2)', '/home/me/kata (1)/a.ts:1:2'],
    ['an alias', '    at City.f [as receive] (/kata/a.ts:1:2)', '/kata/a.ts:1:2'],
    ['a query', '    at f (/kata/a.ts?edit=3:1:2)', '/kata/a.ts:1:2'],
  ])('is read from a stack: %s', (_, frame, where) => {
    expect(whereIn(`Error: no\n${frame}`)).toBe(where);
  });

  test.each([
    [
      'Firefox',
      'turn@file:///harness/page/thread.js:1:9\nreceive@a.ts:1:2\nf@b.ts:3:4',
      'a.ts:1:2',
    ],
    ['Firefox, in a callback', 'receive/<@a.ts:1:2\nreceive@a.ts:3:4', 'a.ts:1:2'],
  ])('is read from a stack of %s', (_, stack, where) => {
    const harness = new URL('../..', import.meta.url).href;
    expect(whereIn(stack.replace('file:///harness/', harness))).toBe(where);
  });

  test.each([
    ['libraries', '    at check (/kata/node_modules/fast-check/lib/a.js:1:2)'],
    ['Node', '    at run (node:internal/modules/run_main:1:2)'],
    ['what the engine does itself', '    at Array.forEach (<anonymous>)'],
    ["WebKit's worker", 'turn@blob:null/b76e:11:647\nonPrepare@\nforEach@[native code]'],
    ['nothing at all', ''],
  ])('is never in %s', (_, frame) => {
    expect(whereIn(`Error: no\n${frame}`)).toBeUndefined();
  });
});

test.each([
  [
    'the method that called a function outside the classes',
    ['compare (/a.ts:9:1)', 'Acceptor.onPrepare (/a.ts:2:1)', 'Acceptor.receive (/a.ts:1:1)'],
    { at: '/a.ts:2:1', called: 'compare' },
  ],
  [
    'a line in a callback',
    ['/a.ts:3:1', 'Array.map (<anonymous>)', 'Acceptor.onPrepare (/a.ts:2:1)'],
    { at: '/a.ts:3:1' },
  ],
  [
    'a line in a callback, in Chromium',
    ['eval (/a.ts:3:1)', 'Acceptor.onPrepare (/a.ts:2:1)'],
    { at: '/a.ts:3:1' },
  ],
  [
    'the call that repeats, if the stack overflows',
    ['P.act (/a.ts:1:1)', 'P.act (/a.ts:2:1)', 'P.act (/a.ts:2:1)'],
    { at: '/a.ts:2:1' },
    'Maximum call stack size exceeded',
  ],
  ['a function that no method called', ['compare (/a.ts:9:1)'], { at: '/a.ts:9:1' }],
])('an error is blamed on %s', (_, frames, where, message = 'no') => {
  const stack = frames.map((frame) => `    at ${frame}`).join('\n');
  expect(blameLine({ message, stack })).toEqual(where);
});

function ruleBrokenBy(run: () => void): RuleBroken {
  const { cause } = thrownBy(run, RunStopped);
  expect(cause).toBeInstanceOf(RuleBroken);
  return cause as RuleBroken;
}

/** The line of source that a place `file:line:column` names. */
function lineAt(where: string | undefined): string {
  const [, file, line] = /^(.+):(\d+):\d+$/.exec(where ?? '') ?? [];
  return readFileSync(file ?? where ?? '', 'utf8').split('\n')[Number(line) - 1] ?? '';
}

function tidy(started: unknown): void {
  if (started instanceof Promise) started.catch(nothing);
  else clearTimeout(started as NodeJS.Timeout);
}
