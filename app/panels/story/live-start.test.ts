import { expect, test } from 'vitest';
import { START } from '../../session/player.ts';
import { findSelectedTime, planLiveStart } from './live-start.ts';

const SPEC = { scenario: 'a/b', variant: 'c', seed: 1, parameters: {}, interventions: [] };
const CRASH = { do: 'fault', at: 700, fault: { type: 'crash', node: 'A' } };
const EDITED = { ...SPEC, interventions: [CRASH] };

test.each([
  ['the first step', { step: 1, at: 300 }, null],
  ['a later step', { step: 2, at: 300 }, 300],
  ['an event of the first step', { step: 1, at: 200, selected: 4, stepped: 4 }, 200],
  ['the overview', { at: 800, view: { from: 0, until: 800 } }, null],
  ['the end', { at: 1000 }, null],
  ['a selected last event', { at: 1000, selected: 9, stepped: 9 }, 1000],
  ['a paused playhead', { at: 450.5 }, 450],
  ['a moving playhead', { at: 450, playing: true }, null],
])('the selected time of %s', (_, player, time) => {
  expect(findSelectedTime({ ...START, ...player }, { ends: 1000 })).toBe(time);
});

test('a lesson goes live with its edits, also those that are still to come', () => {
  expect(planLiveStart(SPEC, null).spec).toEqual(SPEC);
  expect(planLiveStart(EDITED, null).spec).toEqual({ ...EDITED, ends: 0, open: true });
  expect(planLiveStart(EDITED, 300).spec).toEqual({ ...EDITED, ends: 300, open: true });
});

test('a run that was live keeps its end', () => {
  const spec = { ...EDITED, ends: 900, open: true };
  expect(planLiveStart(spec, null)).toEqual({ spec, about: expect.stringMatching(/^Continue/) });
  expect(planLiveStart(spec, 300)).toMatchObject({ spec, view: { time: 300 } });
});

test('a counterexample starts a new run, and says so', () => {
  const start = planLiveStart({ ...SPEC, interventions: [{ do: 'steps', steps: [] }] }, 3);
  expect(start).toEqual({ spec: SPEC, about: expect.stringContaining('without') });
});
