import { expect, it } from 'vitest';
import { waits, programPart } from '../../../scenarios/shared/program/index.ts';
import { memoizeStepper } from './memoized-stepper.ts';
import { standardStepper } from './stepper.ts';

const { machine } = programPart({
  memory: { heard: 0 },
  begins: 'thinking',
  timers: { think: { low: 0, high: 0 } },
  states: { thinking: waits('think', 'over'), over: {} },
  always: { add: { learns: ({ heard }, { more }) => ({ heard: heard + more }) } },
});

const partInput = {
  self: { node: 'A', part: 'program' },
  peers: ['A'],
  restored: null,
  key: '',
  opened: {},
};

it('computes each step once and returns the cached result', () => {
  let taken = 0;
  const standard = standardStepper();
  const counted = {
    ...standard,
    step: (...step) => {
      taken++;
      return standard.step(...step);
    },
  };
  const stepper = memoizeStepper(counted);
  const { state } = stepper.start(machine, partInput);
  expect(stepper.start(machine, { ...partInput }).state).toBe(state);
  const two = stepper.step(machine, state, { type: 'add', more: 2 });
  expect(stepper.step(machine, state, { type: 'add', more: 2 })).toBe(two);
  expect(taken).toBe(1);
  const three = stepper.step(machine, state, { type: 'add', more: 3 });
  const five = stepper.step(machine, two.state, { type: 'add', more: 3 });
  expect([two, three, five].map(({ state }) => state.context.heard)).toEqual([2, 3, 5]);
});
