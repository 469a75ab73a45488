/** The summary of a fault model. */
import { expect, it } from 'vitest';
import { FAULT_KINDS } from '../../network/fault-kinds.ts';
import { describeTolerance } from './describe-tolerance.ts';
import { describeTcpDuplicate } from './tcp-notice.ts';
import { findTolerance } from '../tolerance.ts';

const CLAIMS = ['no-errors', 'kept', 'once'];

function summarise(assumptions, mainClaims) {
  const expected = Object.fromEntries(CLAIMS.map((name) => [name, { is: 'holds' }]));
  const lesson = {
    claims: CLAIMS.map((name) => ({ name, kind: 'always' })),
    variants: [{ id: 'fix', kind: 'fixed', expect: expected }],
    faultModel: {
      mainClaims,
      assumptions: assumptions.map((one) => ({ ...one, neededFor: 'safety' })),
    },
  };
  return describeTolerance(findTolerance({ lesson }, 'fix'), 'safety', (claim) => `${claim}.`);
}

it('leads with the main claim, and lists what that claim tolerates', () => {
  const assumptions = [
    { faults: ['loss', 'duplication', 'delay', 'partition', 'restart'] },
    { faults: ['pause', 'clock'], claims: ['once'] },
  ];
  expect(summarise(assumptions)).toBe(
    '“kept” holds despite pauses, permanent crashes and clock faults.',
  );
  expect(summarise(assumptions, ['once'])).toBe('“once” holds despite permanent crashes.');
});

it('points to the assumptions if every fault needs one', () => {
  expect(summarise([{ faults: FAULT_KINDS }])).toBe('“kept” holds under the assumptions below.');
});

it('says that random duplication has no effect on TCP links', () => {
  const fault = { type: 'weather', rules: [{ type: 'duplication' }] };
  const spec = { interventions: [{ do: 'fault', at: 1, fault }] };
  expect(describeTcpDuplicate(spec, 'ordered')).toContain('no effect');
  expect(describeTcpDuplicate(spec, 'unordered')).toBeNull();
});
