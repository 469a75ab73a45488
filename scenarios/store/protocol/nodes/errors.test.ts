import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ERRORS } from './errors.ts';

it('gives errors the same numbers as the documentation', () => {
  const text = readFileSync(new URL('../../../../docs/systems/wrpme.md', import.meta.url), 'utf8');
  const rows = [...text.matchAll(/^\| `(\w+)` +\| (\d+) /gm)];
  const documented = Object.fromEntries(rows.map(([, name, number]) => [name, Number(number)]));
  expect(rows.length).toBeGreaterThan(10);
  expect(ERRORS).toMatchObject(documented);
});

it('numbers errors without gaps', () => {
  expect(Object.values(ERRORS)).toEqual(Object.values(ERRORS).map((_, index) => index));
});
