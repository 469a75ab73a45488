/** What the story says in the end is true of the run. */
import { expect, it } from 'vitest';
import { run } from '../../../sim-core/run/run.ts';
import { scenario as replyMeansDone } from './scenario.ts';

it('says that there were never two entries where one was written, or none', () => {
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
  // The story has a step of its own for two.
  expect(written).toEqual([0, 1, 2]);
  const evicted = variants.find((variant) => variant.id === 'evicted');
  expect(evicted?.otherwise).toBe('There were never two entries this time.');
});
