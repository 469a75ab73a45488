/** The wide models hold on the unchanged protocols, and exercise every claim that they have. */
import { describe, expect, it } from 'vitest';
import { getFields } from '../../../sim-core/base/text/fields.ts';
import { searchAll } from '../../../sim-core/explore/exhaustive/search.ts';
import { chooseShare } from '../../../sim-core/testing/depth.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { runCluster } from '../../../sim-core/run/run.ts';
import type { Model } from '../define/model.ts';
import { WIDE_MODELS } from './all.ts';
import { ringEpochs } from './ring.ts';

describe.each(WIDE_MODELS.filter(({ isSampled }) => !isSampled))('$id', (model) => {
  it.each(chooseShare(model.id, model.variants))(
    '$id holds in all states, and exercises each claim',
    ({ id }) => {
      const { reach, findings } = searchAll(model.build(id));
      expect(reach).toBe('all');
      expect(findings.length).toBeGreaterThan(0);
      expect(findings.filter((one) => one.outcome !== 'holds' || one.vacuity)).toEqual([]);
    },
  );
});

describe.each(WIDE_MODELS.filter(({ isSampled }) => isSampled))('$id', (model) => {
  it.each(model.variants)('$id holds with five seeds, and exercises each claim', ({ id }) => {
    const verdicts = [1, 2, 3, 4, 5].flatMap((seed) => runSeed(model, id, seed));
    expect(verdicts.filter(({ outcome }) => outcome !== 'holds')).toEqual([]);
    const exercised = verdicts.filter(({ premises }) => premises > 0).map(({ claim }) => claim);
    expect(new Set(exercised)).toEqual(new Set(model.build(id).claims.map(({ name }) => name)));
  });
});

it('delivers a message of the ring’s first epoch to a node that has seen the second', () => {
  const secondEpoch = {
    name: 'no-stale-epoch',
    kind: 'always',
    sentence: '',
    source: '',
    memory: { eventKinds: ['deliver'] },
    monitor() {
      let epoch = 0;
      let isStale = false;
      return {
        see({ kind, node, type, data }: TraceEvent) {
          if (kind !== 'deliver' || node !== 'A' || type !== 'SYNC') return;
          const received = Number(getFields(data)['epoch']);
          isStale ||= received === 1 && epoch === 2;
          epoch = Math.max(epoch, received);
        },
        state: () => [epoch, isStale],
        verdict: () =>
          ({
            outcome: isStale ? 'violated' : 'holds',
            sentence: '',
            witness: [],
            premises: 1,
          }) as const,
      };
    },
  } as const;
  const model = { ...ringEpochs.build('duplicate-from-a'), claims: [secondEpoch] };
  expect(searchAll(model, { endsAtViolation: true }).findings).toMatchObject([
    { outcome: 'violated' },
  ]);
});

function runSeed(model: Model, variant: string, seed: number) {
  const spec = { scenario: model.id, variant, parameters: {}, seed, interventions: [] };
  return runCluster(model.build(variant), spec, { skipFingerprint: true }).verdicts;
}
