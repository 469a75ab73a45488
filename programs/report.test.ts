import { expect, it } from 'vitest';
import { toReport } from './report.ts';

function listWarnings(...warned) {
  const passed = { verdict: { outcome: 'holds' }, isExercised: true, outcomes: [], size: {} };
  const runs = warned.map((fields, seed) => ({ ...passed, seed, faultMicros: {}, ...fields }));
  return toReport({ runs, explanations: [] }, 'javascript').value.warnings;
}

it('reports the first warning of each kind, whatever its words', () => {
  const first = { warnings: ['1 poll is late.'], warningKinds: ['late'] };
  const second = {
    warnings: ['2 polls are late.', 'A line is empty.'],
    warningKinds: ['late', 'blank'],
  };
  expect(listWarnings(first, second)).toEqual(['1 poll is late.', 'A line is empty.']);
});
