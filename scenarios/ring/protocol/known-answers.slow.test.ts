/** Known-answer tests. Under each fault, a resize ends as it does in an independent model. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import type { RingOptions } from './index.ts';
import { ROUNDS, parseRows, STALE_ANSWERS } from './testing/known-answers.ts';
import { createFault } from './testing/faults.ts';
import { summarizeOutcome, runResize, type Change } from './testing/outcome.ts';

const PROTOCOLS: Readonly<Record<string, Partial<RingOptions>>> = {
  written: {},
  advice: { waitsIn: [1, 2] },
  one: { waitsIn: [1] },
  any: { counts: 'anything' },
  repaired: { repairs: { deputies: ['Deputy'], record: ['R1', 'R2', 'R3'] } },
  'gives-up': { givesUp: { after: ms(1000), again: ms(200) } },
};

describe.each(parseRows(ROUNDS, Object.keys(PROTOCOLS)))(
  '$fault, $change',
  ({ fault, change, answers }) => {
    it.each(answers)('$protocol: $ends', ({ protocol, ends }) => {
      expect(runWithFault(fault, change, PROTOCOLS[protocol]!)).toBe(ends);
    });
  },
);

describe.each(parseRows(STALE_ANSWERS, Object.keys(PROTOCOLS)))(
  '$fault, $change',
  ({ fault, change, answers }) => {
    it.each(answers)('$protocol: $ends', ({ protocol, ends }) => {
      // With a retry after exactly 200 ms, A would read SYNC 1 at the moment it finishes job 12,
      // and the outcome would depend on the order. With 203 ms the job finishes first, as in the
      // independent model.
      const isLate = fault.endsWith('late') && protocol === 'gives-up';
      const later = isLate ? { givesUp: { after: ms(1000), again: ms(203) } } : {};
      expect(runWithFault(fault, change, { ...PROTOCOLS[protocol], ...later })).toBe(ends);
    });
  },
);

function runWithFault(fault: string, change: Change, options: Partial<RingOptions>): string {
  const { options: other, ...more } = createFault(fault, runResize(change, options).events);
  return summarizeOutcome(runResize(change, { ...options, ...other }, more), change);
}
