/** The sentences of a soak's result. */
import { expect, test } from 'vitest';
import { describeStage } from './soak-result.ts';

test('a noun agrees with its count', () => {
  const stage = {
    name: 'edits',
    size: 1,
    sentence: '{runs} runs of {variants} variants, {whole}.',
  };
  expect(describeStage(stage, { runs: 20, variants: 1 })).toBe('20 runs of 1 variant, 0.');
});
