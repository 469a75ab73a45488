/** Every fixed or correct variant has a fault model, and every name in a model exists. */
import { describe, expect, it } from 'vitest';
import { findTolerance, isSound, RUN_IS_BOUNDED } from '../sim-core/lesson/tolerance.ts';
import { FAMILIES } from './families.ts';

const LESSONS = FAMILIES.flatMap((family) => family.lessons.map((lesson) => ({ family, lesson })));
const IDS = LESSONS.map(({ lesson }) => lesson.id);

describe.each(FAMILIES)('$id', (family) => {
  const { lessons } = family;
  const models = [family, ...lessons].flatMap(({ faultModel }) => faultModel ?? []);
  const assumptions = models.flatMap((model) => model.assumptions);

  it('has a model for each fixed or correct variant, and for no other', () => {
    for (const lesson of lessons) {
      const declared = lesson.variants.filter(({ id }) => findTolerance({ family, lesson }, id));
      expect(
        declared.map(({ id }) => id),
        lesson.id,
      ).toEqual(lesson.variants.filter(isSound).map(({ id }) => id));
    }
  });

  it('links each assumption to a lesson, and states it in a sentence', () => {
    expect(assumptions.length).toBeGreaterThan(0);
    for (const { lesson, sentence, faults } of assumptions) {
      expect(IDS, sentence).toContain(lesson);
      expect(sentence).toMatch(/\.$/);
      expect(faults, sentence).not.toEqual([]);
    }
  });

  it('names only its own variants and claims', () => {
    const known = lessons.flatMap(({ id, variants, claims }) => [
      id,
      ...variants.map((variant) => `${id} ${variant.id}`),
      ...claims.map(({ name }) => name),
    ]);
    const named = [
      ...assumptions.flatMap(({ only, except, claims }) => [only, except, claims]),
      ...models.flatMap((model) => [model.safetyClaims, model.progressClaims, model.mainClaims]),
    ].flatMap((names) => names ?? []);
    expect(named.filter((name) => name !== RUN_IS_BOUNDED && !known.includes(name))).toEqual([]);
  });
});
