/** Paths, exports and fields that outside families use keep working after they are renamed. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../scenarios/all.ts';
import { scenariosOf } from '../sim-core/lesson/scenario.ts';

const MODULES = readFileSync(new URL('testdata/released-names.txt', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => /^\w/.test(line))
  .map((line) => line.split(' '));

it.each(MODULES)('%s still exports its released names', async (path, ...names) => {
  const module = await import(/* @vite-ignore */ `../${path}`);
  expect(names.filter((name) => module[name] === undefined)).toEqual([]);
});

describe('deprecated fields', () => {
  it('maps the former fields of a minimal model to the current ones', () => {
    const [{ family, ...scenario }] = SCENARIOS;
    const takesBack = () => false;
    const former = { endless: ['a'], prompt: ['b'], patient: ['c'], alike: [['d']], takesBack };
    const smallest = () => ({ disabled: [], keepsPrompt: true, ...former });
    const [upgraded] = scenariosOf(family, [{ ...scenario, smallest }]);
    expect(upgraded.smallest('any')).toMatchObject({
      disabled: ['a'],
      eager: ['b'],
      keepsEager: true,
      whenIdle: ['c'],
      symmetric: [['d']],
      stateConstraint: takesBack,
    });
  });
});
