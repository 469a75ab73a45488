import { expect, it } from 'vitest';
import { SCENARIOS } from '../../scenarios/all.ts';
import { run } from '../run/run.ts';
import { cutTrace } from './cut.ts';
import { openTrace } from './trace.ts';

it('keeps the events and states before the cut, and nothing after it', () => {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === 'raft/replication')!;
  const baseSpec = { scenario: 'raft/replication', variant: 'after-a-majority', parameters: {} };
  const { trace: data } = run(
    scenario,
    { ...baseSpec, seed: 1, interventions: [] },
    { record: true },
  );
  const whole = openTrace(data!);
  for (const length of [1, 40, 333, whole.length]) {
    const part = openTrace(cutTrace(data!, length));
    expect(part.length).toBe(length);
    expect(part.ends).toBe(length === whole.length ? whole.ends : whole.at(length));
    const last = length - 1;
    expect(part.event(last)).toEqual(whole.event(last));
    expect(() => part.event(length)).toThrow();
    const lanes = whole.nodes.map((_, lane) => lane);
    const statesIn = (trace) => lanes.map((lane) => trace.stateAt(lane, last));
    expect(statesIn(part)).toEqual(statesIn(whole));
    expect(part.data.states.step.every((step) => step < length)).toBe(true);
  }
});
