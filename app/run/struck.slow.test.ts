/** When a run has shown what its lesson is about, and which variant is put beside it. */
import { describe, expect, it } from 'vitest';
import { CATALOGUE } from '../../scenarios/catalogue.ts';
import { sampleRun } from '../testing/sample-run.ts';
import { hasStruck, sparedVariant, whySpared } from './struck.ts';

const SEEDS = Array.from({ length: 20 }, (_, place) => place + 1);

/** @param id of a variant: `store/aba/versioned` */
function strikes(id: string, seed: number, parameters = {}): boolean {
  const [family, name, variant = ''] = id.split('/');
  return hasStruck(sampleRun({ scenario: `${family}/${name}`, variant, seed, parameters }));
}

/** Whether a lesson's parameters, each turned to its ends, can spare a run what the race does. */
function isSparedAtAnEnd(id: string): boolean {
  const { parameters } = CATALOGUE.find((lesson) => id.startsWith(`${lesson.id}/`))!;
  return parameters.some(({ name, least, most }) =>
    [least, most].some((value) => !strikes(id, 1, { [name]: value })),
  );
}

it.each([
  ['store/put-versus-update/both-update', 1, true],
  ['store/put-versus-update/both-update', 4, false],
  ['store/counter/compare-and-swap', 1, true],
  ['store/counter/compare-and-swap', 3, false],
])('%s strikes with seed %i: %s', (id, seed, struck) => {
  expect(strikes(id, seed)).toBe(struck);
});

it('takes no refusal for the harm that the variant may do', () => {
  const refused = sampleRun({ scenario: 'store/aba', variant: 'value-only', seed: 1 });
  expect(refused.conflict).toBe('refused');
  expect(hasStruck(refused)).toBe(false);
});

it('closes a run that luck spared, and none that was changed by hand', () => {
  const look = { scenario: 'store/last-seat', variant: 'look-think-update' };
  const crash = { type: 'crash', node: 'A' } as const;
  const killed = { do: 'fault', at: 240_000, fault: crash } as const;
  const [spared, struck] = [sampleRun({ ...look, seed: 1 }), sampleRun({ ...look, seed: 2 })];
  const changed = sampleRun({ ...look, seed: 2, interventions: [killed] });
  expect([spared, struck, changed].map(hasStruck)).toEqual([false, true, false]);
  expect(spared.variant.otherwise).toBeTruthy();
  expect([spared, struck, changed].map(whySpared)).toEqual([spared.variant.otherwise, null, null]);
});

it('takes nothing that happens in every run for the race', () => {
  expect(SEEDS.some((seed) => !strikes('kvs/slow-handler/inline', seed))).toBe(true);
});

describe('where luck breaks no claim, a run has struck once its story has begun', () => {
  const variants = CATALOGUE.flatMap(({ id, variants }) => {
    const calm = variants.filter(({ expect, otherwise }) => {
      return otherwise && Object.values(expect).every(({ is }) => is === 'holds');
    });
    return calm.map((variant) => `${id}/${variant.id}`);
  });

  it.each(variants)('%s does in some runs and not in others', (id) => {
    expect(SEEDS.some((seed) => strikes(id, seed))).toBe(true);
    expect(SEEDS.some((seed) => !strikes(id, seed)) || isSparedAtAnEnd(id)).toBe(true);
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
])('beside %s, %s, it puts %s', (id, from, to) => {
  const lesson = CATALOGUE.find((one) => one.id === id)!;
  const variant = lesson.variants.find((one) => one.id === from)!;
  expect(sparedVariant({ lesson, variant })?.id).toBe(to);
});
