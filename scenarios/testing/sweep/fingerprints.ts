/** Fingerprints of every variant, compared with the family's `fingerprints.txt`. */
import { expect, it } from 'vitest';
import { printHashes, readFingerprints } from '../stored/fingerprints.ts';
import { listVariantRuns } from '../stored/variant-runs.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import type { LessonRuns } from './lesson-runs.ts';

export function checkFingerprints(scenario: Scenario, runs: LessonRuns): void {
  const { id } = scenario.lesson;

  it('fingerprints: equal the stored ones', () => {
    const stored = [...readFingerprints()].filter(([name]) => name.startsWith(`${id} `));
    const computed = listVariantRuns([scenario]).map(({ variant, specs }) => {
      const rows = specs.map(({ seed }) => runs.getRunner(variant)(seed));
      return [`${id} ${variant}`, printHashes(rows)] as const;
    });
    expect(new Map(computed)).toEqual(new Map(stored));
  });
}
