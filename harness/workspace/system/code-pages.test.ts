import { expect, test } from 'vitest';
import { decodedNames } from './code-pages.ts';

test.each([
  ['Søren Øystein Müller ©', 'cp850', '539b72656e 9d79737465696e 4d816c6c6572 b8'],
  ['João Françoise Núñez', 'cp850', '4a6fc66f 4672616e876f697365 4ea3a4657a'],
  ['Jääskeläinen Þórður', 'cp850', '4a8484736b656c84696e656e e8a272d07572'],
  ['Müller José', 'latin1', '4dfc6c6c6572 4a6f73e9'],
  ['Łukasz Wiśniewski', 'cp852', '9d756b61737a 5769986e696577736b69'],
  ['Dvořák', 'cp852', '44766ffda06b'],
  ['Иван', 'cp866', '88a2a0ad'],
  ['Ольга Петрова', 'cp866', '8eabeca3a0 8fa5e2e0aea2a0'],
  ['田中', 'cp932', '93639286'],
  ['山田 さくら', 'cp932', '8e529363 82b382ad82e7'],
  ['王伟', 'cp936', 'cdf5ceb0'],
  ['李娜 张敏', 'cp936', 'c0eec4c8 d5c5c3f4'],
])('%s is read from %s, beside a name in UTF-8', (names, _, hex) => {
  const legacy = hex.split(' ').map((each) => Buffer.from(each, 'hex'));
  expect(decodedNames([...legacy, Buffer.from('Zoë')])).toEqual([...names.split(' '), 'Zoë']);
});
