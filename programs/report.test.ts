import { expect, it } from 'vitest';
import { toReport } from './report.ts';

function conclude(...warned) {
  const passed = {
    verdict: { outcome: 'holds', type: null },
    isExercised: true,
    outcomes: [],
    size: {},
  };
  const runs = warned.map((fields, seed) => ({ ...passed, seed, faultMicros: {}, ...fields }));
  return toReport({ runs, explanations: [] }, 'javascript').value;
}

it('reports the first warning of each kind, whatever its words', () => {
  const first = { warnings: ['1 poll is late.'], warningKinds: ['late'] };
  const second = {
    warnings: ['2 polls are late.', 'A line is empty.'],
    warningKinds: ['late', 'blank'],
  };
  expect(conclude(first, second).warnings).toEqual(['1 poll is late.', 'A line is empty.']);
});

it('has no verdict only if no full run tested anything', () => {
  const untested = { warnings: [''], warningKinds: ['untested-nodes'] };
  const tested = { warnings: [], warningKinds: [] };
  expect(conclude(untested, untested, { ...tested, isExercised: false })).toMatchObject({
    outcome: 'unknown',
    sentence: expect.stringContaining('another node'),
  });
  expect(conclude(untested, tested)).toMatchObject({ outcome: 'holds', warnings: [] });
  expect(conclude({ ...untested, spansNodes: true }, tested).outcome).toBe('unknown');
  expect(conclude({ ...untested, isPlanGiven: true, requests: 2 }).outcome).toBe('holds');
  expect(conclude({ ...untested, isPlanGiven: true, requests: 50 }).outcome).toBe('unknown');
});

it.each([
  [2, 100, 'unknown'],
  [2, 12, 'holds'],
  [10, 1000, 'holds'],
])('judges %i successes in %i calls: %s', (succeeded, calls, outcome) => {
  const counts = { name: 'read', calls, succeeded, ordinary: 0, excused: 0, transient: 0 };
  expect(conclude({ warnings: [], outcomes: [counts] }).outcome).toBe(outcome);
});
