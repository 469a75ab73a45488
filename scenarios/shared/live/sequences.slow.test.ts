/** Random sequences of actions on every live system. `npm run soak -- --only live` plays more. */
import { expect, test } from 'vitest';
import { SCENARIOS } from '../../live-scenarios.ts';
import { checkSequences } from './testing/check-sequences.ts';

const SEQUENCES = 6;

test.each(SCENARIOS)('$lesson.id has no error and no unexplained violation', (scenario) => {
  const { counts, failures } = checkSequences(scenario, SEQUENCES);
  // An undecided claim within the fault model is a failure too.
  expect(failures).toEqual([]);
  expect(counts.within).toBe(SEQUENCES);
  expect(counts.sequences).toBeLessThan(2 * SEQUENCES);
});
