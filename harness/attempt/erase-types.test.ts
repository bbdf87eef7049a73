import { expect, test } from 'vitest';
import { eraseTypes } from './erase-types.ts';

test.each([
  ['an annotation', 'let a: number = 1;', 'let a = 1;'],
  ['an import of a type', "import { a, type B, c } from 'd';", "import { a, c } from 'd';"],
  ['a declaration', 'const a = b\ntype C = 1\n[d] = e', 'const a = b\n; \n[d] = e'],
  ['a cast', 'f(a as unknown as B, <C>d, e!);', 'f(a , d, e );'],
  ['a generic class', 'class A<B> extends C<B> implements D {}', 'class A extends C {}'],
  ['modifiers', 'class A { private readonly a?: 1 = 1 }', 'class A { a = 1 }'],
  [
    'types only',
    'class A { constructor(private a: B) {} }',
    'class A { constructor(private a ) {} }',
  ],
  ['an overload', 'function a(b: 1): 2;\nfunction a() {}', '; \nfunction a() {}'],
  ['this', 'function a(this: B, c: 1) {}', 'function a( c ) {}'],
  ['the type of a field', 'const a: typeof this.b = [];', 'const a = [];'],
  ['an arrow after a long type', 'a = (): {\n} => b;', 'a = ( \n) => b;'],
  ['no condition', 'a = !b ? c : d;', 'a = !b ? c : d;'],
])('every character keeps its place without %s', (_, typed, bare) => {
  const js = eraseTypes(typed);
  expect(js.replaceAll(/ +/g, ' ')).toBe(bare);
  expect(js).toHaveLength(typed.length);
});
