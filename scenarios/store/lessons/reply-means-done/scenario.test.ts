/** Tests that the story's closing text is true of the run. */
import { expect, it } from 'vitest';
import { run } from '../../../../sim-core/run/run.ts';
import { scenario as replyMeansDone } from './scenario.ts';

it('uses a closing text that fits runs with one write or none', () => {
  const { id, variants } = replyMeansDone.lesson;
  const written = [1, 2, 7].map((seed) => {
    const spec = { scenario: id, variant: 'evicted', parameters: {}, seed, interventions: [] };
    let writes = 0;
    run(replyMeansDone, spec, {
      recorder: {
        event({ kind, type }) {
          if (kind === 'fact' && type === 'committed') writes++;
        },
      },
    });
    return writes;
  });
  // Runs with two writes have their own story step.
  expect(written).toEqual([0, 1, 2]);
  const evicted = variants.find((variant) => variant.id === 'evicted');
  expect(evicted?.otherwise).toBe('There were never two entries in this run.');
});
