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

it('warns that nothing was tested only if no full run tested anything', () => {
  const untested = { warnings: [''], warningKinds: ['untested-nodes'] };
  expect(listWarnings(untested, untested)).toEqual([expect.stringContaining('another node')]);
  expect(listWarnings(untested, { warnings: [], warningKinds: [] })).toEqual([]);
  expect(listWarnings({ ...untested, isPlanGiven: true })).toEqual([]);
});
