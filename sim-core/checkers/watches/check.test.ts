import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Fact } from '../../kernel/parts/facts.ts';
import { violatedByDefinition } from '../../testing/events/watch-definitions.ts';
import { anyDamage, applyDamage } from '../../testing/events/watch-damage.ts';
import { anyCorrectWatch, anyNoise, toFactEvents } from '../../testing/events/watch-stream.ts';
import { WATCH_GUARANTEES, type WatchViolation, type WatchGuarantee } from './violation.ts';
import { checkWatches, countPremises } from './check.ts';
import { createWatchRecorder } from './record.ts';

describe('the nine watch guarantees', () => {
  it('hold for every correct watch', async () => {
    await fc.assert(
      fc.property(anyCorrectWatch, (facts) => void expect(findViolations(facts)).toEqual([])),
      { numRuns: 80 },
    );
  });

  it('agree with their definitions on arbitrary events', async () => {
    await fc.assert(
      fc.property(
        anyNoise,
        (facts) => void expect(listViolated(facts)).toEqual(violatedByDefinition(facts)),
      ),
      { numRuns: 250 },
    );
  });

  it('agree with their definitions on nearly correct watches', async () => {
    const nearly = fc.tuple(anyCorrectWatch, anyDamage, anyDamage).map(([facts, one, other]) => {
      return applyDamage(applyDamage(facts, one), other);
    });
    await fc.assert(
      fc.property(
        nearly,
        (facts) => void expect(listViolated(facts)).toEqual(violatedByDefinition(facts)),
      ),
      { numRuns: 250 },
    );
  });

  it('are each violated by some of the generated cases', async () => {
    const samples = [
      ...(await fc.sample(anyNoise, 150)).map(listViolated),
      ...(await fc.sample(fc.tuple(anyCorrectWatch, anyDamage), 150)).map(([f, d]) =>
        listViolated(applyDamage(f, d)),
      ),
    ];
    for (const guarantee of WATCH_GUARANTEES) {
      const violated = samples.filter((names) => names.includes(guarantee));
      expect(violated.length, guarantee).toBeGreaterThan(5);
    }
  });

  it('give the same violations separately and together', async () => {
    await fc.assert(
      fc.property(anyNoise, (facts) => {
        const { record } = recordFacts(facts);
        const alone = WATCH_GUARANTEES.flatMap((one) => checkWatches(record, [one]));
        expect(new Set(alone)).toEqual(new Set(checkWatches(record)));
      }),
      { numRuns: 60 },
    );
  });

  it('report the version, the key, the watch event and a sorted witness', async () => {
    await fc.assert(
      fc.property(anyNoise, (facts) => {
        for (const { event, witness, sentence, version, key } of findViolations(facts)) {
          expect(['observed', 'bookmarked']).toContain(facts[event]?.fact);
          expect(witness).toContain(event);
          expect(witness).toEqual([...new Set(witness)].sort((a, b) => a - b));
          expect(sentence).toContain(String(version));
          expect(sentence).toContain(key);
          expect(sentence).toMatch(/^[^.]+\.$/);
        }
      }),
      { numRuns: 80 },
    );
  });

  it('are checked in about one pass, even if a watcher keeps resuming', () => {
    const history = range(1_000).map((version) => {
      return { fact: 'committed', store: 'store', key: 'car', version, value: version } as const;
    });
    const opened = { fact: 'watches', watcher: 'W', store: 'store', keys: { prefix: '' } } as const;
    const received = range(1_000).flatMap((version): Fact[] => [
      { ...opened, after: 0 },
      { fact: 'observed', watcher: 'W', key: 'car', version, value: version, response: version },
    ]);
    const { record } = recordFacts([...history, ...received]);
    const all = checkWatches(record);
    expect(countPremises(record, 'resumable')).toBe(1_000);
    // Every watch has a gap, except the one that receives the first version.
    expect(all.filter(({ guarantee }) => guarantee === 'reliable').length).toBe(999);
  });
});

// Helpers.

function recordFacts(facts: readonly Fact[]) {
  const recorder = createWatchRecorder();
  toFactEvents(facts).forEach((build, index) => recorder.see(build(index)));
  return recorder;
}

function findViolations(facts: readonly Fact[]): WatchViolation[] {
  return checkWatches(recordFacts(facts).record);
}

function listViolated(facts: readonly Fact[]): WatchGuarantee[] {
  const violated = new Set(findViolations(facts).map(({ guarantee }) => guarantee));
  return WATCH_GUARANTEES.filter((guarantee) => violated.has(guarantee));
}

function range(end: number): number[] {
  return Array.from({ length: end }, (_, index) => index + 1);
}
