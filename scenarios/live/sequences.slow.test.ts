/** Random sequences of actions on every live system. `npm run soak -- --only live` plays more. */
import { expect, test } from 'vitest';
import { SCENARIOS } from './scenarios.ts';
import { checkSequences } from './testing/check-sequences.ts';

const SEQUENCES = 30;

test.each(SCENARIOS)('$lesson.id has no error and no unexplained violation', (scenario) => {
  const { counts, failures } = checkSequences(scenario, SEQUENCES);
  expect(failures).toEqual([]);
  expect(counts.within).toBeGreaterThan(0);
});
