/** Commands still commit with the longest client timeout that a user can choose. */
import { expect, it } from 'vitest';
import { run } from '../../../../sim-core/run/run.ts';
import { scenario as duplicateCommand } from './scenario.ts';

const { id, variants, parameters = [] } = duplicateCommand.lesson;

it.each(variants)('a command commits with A’s longest timeout: $id', ({ id: variant }) => {
  const timeout = parameters.find(({ name }) => name === 'patience')?.most ?? 0;
  const outcomes = [18, 19, 20].map((seed) => {
    const spec = {
      scenario: id,
      variant,
      parameters: { patience: timeout },
      seed,
      interventions: [],
    };
    const { verdicts } = run(duplicateCommand, spec);
    return verdicts.find(({ claim }) => claim === 'a-command-commits')?.outcome;
  });
  expect(outcomes).toEqual(['holds', 'holds', 'holds']);
});
