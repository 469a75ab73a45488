/** Tests of race detection and of the choice of a safe variant for comparison. */
import { describe, expect, it } from 'vitest';
import { CATALOGUE } from '../../../scenarios/catalogue.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { hasRaceOccurred, explainNoRace } from './race.ts';
import { findSafeVariant } from './safe-variant.ts';

const SEEDS = Array.from({ length: 20 }, (_, place) => place + 1);

/** @param id a variant id, such as `store/aba/versioned` */
function raceOccurs(id: string, seed: number, parameters = {}): boolean {
  const [family, name, variant = ''] = id.split('/');
  return hasRaceOccurred(sampleRun({ scenario: `${family}/${name}`, variant, seed, parameters }));
}

/** True if setting some parameter to its minimum or maximum prevents the race. */
function isAvoidableAtLimit(id: string): boolean {
  const { parameters } = CATALOGUE.find((lesson) => id.startsWith(`${lesson.id}/`))!;
  return parameters.some(({ name, least, most }) =>
    [least, most].some((value) => !raceOccurs(id, 1, { [name]: value })),
  );
}

it.each([
  ['store/put-versus-update/both-update', 1, true],
  ['store/put-versus-update/both-update', 4, false],
  ['store/counter/compare-and-swap', 1, true],
  ['store/counter/compare-and-swap', 3, false],
])('the race in %s occurs with seed %i: %s', (id, seed, raced) => {
  expect(raceOccurs(id, seed)).toBe(raced);
});

it("does not count a rejected write as the variant's race", () => {
  const rejected = sampleRun({ scenario: 'store/aba', variant: 'value-only', seed: 1 });
  expect(rejected.conflict).toBe('refused');
  expect(hasRaceOccurred(rejected)).toBe(false);
});

it('explains why the race did not occur, unless the run was edited', () => {
  const look = { scenario: 'store/last-seat', variant: 'look-think-update' };
  const crash = { type: 'crash', node: 'A' } as const;
  const killed = { do: 'fault', at: 1, fault: crash } as const;
  const safe = sampleRun({ ...look, seed: 1 });
  const raced = sampleRun({ ...look, seed: 2 });
  const changed = sampleRun({ ...look, seed: 2, interventions: [killed] });
  expect([safe, raced, changed].map(hasRaceOccurred)).toEqual([false, true, false]);
  expect(safe.variant.otherwise).toBeTruthy();
  expect([safe, raced, changed].map(explainNoRace)).toEqual([safe.variant.otherwise, null, null]);
});

it('does not count behaviour common to all runs as the race', () => {
  expect(SEEDS.some((seed) => !raceOccurs('kvs/slow-handler/inline', seed))).toBe(true);
});

describe('if no claim depends on the seed, the race is the start of the story', () => {
  const variants = CATALOGUE.flatMap(({ id, variants }) => {
    const safeVariants = variants.filter(({ expect, otherwise }) => {
      return otherwise && Object.values(expect).every(({ is }) => is === 'holds');
    });
    return safeVariants.map((variant) => `${id}/${variant.id}`);
  });

  it.each(variants)('%s has the race in some runs and not in others', (id) => {
    expect(SEEDS.some((seed) => raceOccurs(id, seed))).toBe(true);
    expect(SEEDS.some((seed) => !raceOccurs(id, seed)) || isAvoidableAtLimit(id)).toBe(true);
  });
});

it.each([
  ['store/put-versus-update', 'both-update', 'both-put'],
  ['store/migration-hole', 'join-first', 'copy-hand-over-join'],
  ['store/put-as-lock', 'expiry-and-remove', 'put-and-remove'],
  ['store/put-as-lock', 'put-again', 'look-and-remove-if'],
  ['store/reply-means-done', 'write-cache', 'sync'],
  ['store/streaming', 'goes-on', 'stops'],
  ['store/aba', 'versioned', undefined],
])('in %s, compares %s with %s', (id, from, to) => {
  const lesson = CATALOGUE.find((one) => one.id === id)!;
  const variant = lesson.variants.find((one) => one.id === from)!;
  expect(findSafeVariant({ lesson, variant })?.id).toBe(to);
});
