/** Tests of the worker's responses about state machines, and of its validation. */
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../scenarios/all.ts';
import { sampleRun, SAMPLE } from '../testing/sample-run.ts';
import { describeMachines, describeSteps } from './machines.ts';

it('returns the state machine of every part of every node', () => {
  const response = describeMachines(SCENARIOS, { type: 'machines', id: 7, spec: SAMPLE });
  expect(response).toMatchObject({ type: 'machines', id: 7 });
  const machines = response.type === 'machines' ? response.machines : [];
  expect(machines.map(({ node, diagram }) => `${node}/${diagram.part}`)).toEqual([
    'A/program',
    'A/store',
    'server/store',
    'B/program',
    'B/store',
  ]);
  expect(structuredClone(response)).toEqual(response);
});

it('returns the transitions of the requested steps, in order', () => {
  const { trace } = sampleRun();
  const all = Array.from({ length: trace.length }, (_, event) => event);
  const events = all.filter((event) => trace.kind(event) === 'step').slice(2, 5);
  const response = describeSteps(SCENARIOS, { type: 'steps', id: 8, spec: SAMPLE, events });
  expect(response.type === 'steps' && response.steps.map(({ step }) => step)).toEqual(events);
  expect(structuredClone(response)).toEqual(response);
});

it('returns an error if the run does not exist', () => {
  const spec = { ...SAMPLE, variant: 'none' };
  expect(describeMachines(SCENARIOS, { type: 'machines', id: 1, spec })).toMatchObject({
    type: 'inputError',
  });
  const request = { type: 'steps', id: 1, spec, events: [1] } as const;
  expect(describeSteps(SCENARIOS, request)).toMatchObject({ type: 'inputError' });
});
