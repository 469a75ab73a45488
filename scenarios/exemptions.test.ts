/** A result of model checking states what a claim exempts. */
import { expect, it } from 'vitest';
import { SCENARIOS } from './all.ts';

it('lists exemptions only for claims that their family has', () => {
  const families = new Set(SCENARIOS.flatMap(({ family }) => family ?? []));
  const unknown = [...families].flatMap(({ guide, lessons }) => {
    const names = lessons.flatMap(({ claims }) => claims.map(({ name }) => name));
    return Object.keys(guide?.exemptions ?? {}).filter((name) => !names.includes(name));
  });
  expect(unknown).toEqual([]);
});
