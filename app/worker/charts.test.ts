/** Tests of the worker's responses about state machines, and of its validation. */
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../scenarios/all.ts';
import { sampleRun, SAMPLE } from '../testing/sample-run.ts';
import { tellCharts, tellSteps } from './charts.ts';

it('returns the state machine of every part of every node', () => {
  const told = tellCharts(SCENARIOS, { ask: 'charts', id: 7, spec: SAMPLE });
  expect(told).toMatchObject({ tell: 'charts', id: 7 });
  const charts = told.tell === 'charts' ? told.charts : [];
  expect(charts.map(({ node, picture }) => `${node}/${picture.part}`)).toEqual([
    'A/program',
    'A/store',
    'server/store',
    'B/program',
    'B/store',
  ]);
  expect(structuredClone(told)).toEqual(told);
});

it('returns the transitions of the requested steps, in order', () => {
  const { trace } = sampleRun();
  const all = Array.from({ length: trace.length }, (_, event) => event);
  const events = all.filter((event) => trace.kind(event) === 'step').slice(2, 5);
  const told = tellSteps(SCENARIOS, { ask: 'steps', id: 8, spec: SAMPLE, events });
  expect(told.tell === 'steps' && told.steps.map(({ step }) => step)).toEqual(events);
  expect(structuredClone(told)).toEqual(told);
});

it('returns an error if the run does not exist', () => {
  const spec = { ...SAMPLE, variant: 'none' };
  expect(tellCharts(SCENARIOS, { ask: 'charts', id: 1, spec })).toMatchObject({ tell: 'wrong' });
  const asked = { ask: 'steps', id: 1, spec, events: [1] } as const;
  expect(tellSteps(SCENARIOS, asked)).toMatchObject({ tell: 'wrong' });
});
