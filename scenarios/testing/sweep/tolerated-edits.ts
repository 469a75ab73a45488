/** A seeded sample of the edits that each fault model tolerates. The soak runs a large one. */
import { expect, it } from 'vitest';
import { sweepEdits } from '../random/tolerated-edits.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { isSound } from '../../../sim-core/lesson/tolerance.ts';

const SAMPLE = { runs: 30, seed: 1 };

export function checkToleratedEdits(scenario: Scenario): void {
  for (const { id } of scenario.lesson.variants.filter(isSound)) {
    it(`tolerated edits: ${id} keeps its guarantees`, () => {
      const { violations, pairs } = sweepEdits(scenario, id, SAMPLE);
      expect(violations).toEqual([]);
      expect(pairs).toBeGreaterThan(0);
    });
  }
}
