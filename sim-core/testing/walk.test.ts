/** A walk detects a stepper that is occasionally wrong, and reports the step. */
import { expect, it } from 'vitest';
import { assign, createMachine } from 'xstate';
import { standardStepper, type StepResult, type Stepper } from '../kernel/parts/stepper.ts';
import { gossips } from './gossip.ts';
import { walk, type Walker } from './walk.ts';

const [mouth] = gossips(['A', 'B'], 4)[0]!.parts.filter(({ name }) => name === 'mouth');
const walker: Walker = {
  name: 'mouth',
  machine: mouth!.machine,
  start: () => ({
    self: { node: 'A', part: 'mouth' },
    peers: ['A', 'B'],
    restored: null,
    key: '',
    opened: {},
  }),
  input: (draw) =>
    [
      { type: 'xstate.after.tick.mouth.talking' },
      { type: 'xstate.after.patience.mouth.asking' },
      { type: 'ask', from: 'B', request: 'B#0' },
      { type: 'echo', from: 'B', request: `A#${draw(3)}` },
      { type: 'rumour', from: 'B', hops: draw(3) },
    ][draw(5)]!,
};

function faultyStepper(corrupt: (next: StepResult, step: number) => StepResult): Stepper {
  const stepper = standardStepper();
  let steps = 0;
  return { ...stepper, step: (...args) => corrupt(stepper.step(...args), steps++) };
}

it('the standard stepper matches the reference', () => {
  const { steps, changes, divergence } = walk(walker, 2000, 1);
  expect({ steps, divergence }).toEqual({ steps: 2000, divergence: null });
  expect(changes).toBeGreaterThan(500);
});

it.each<[string, (next: StepResult) => StepResult]>([
  ['drops an effect', ({ state, effects }) => ({ state, effects: effects.slice(1) })],
  ['reorders effects', ({ state, effects }) => ({ state, effects: effects.toReversed() })],
  [
    'changes a context',
    ({ state, effects }) => ({
      state: Object.assign(Object.create(Object.getPrototypeOf(state) as object), state, {
        context: { ...(state.context as object), heard: -1 },
      }) as StepResult['state'],
      effects,
    }),
  ],
])('a stepper that %s is detected', (_, corrupt) => {
  const { divergence } = walk(
    walker,
    2000,
    1,
    faultyStepper((next, step) => (step < 500 ? next : corrupt(next))),
  );
  expect(divergence?.step).toBeGreaterThanOrEqual(500);
  expect(divergence?.standard).not.toBe(divergence?.reference);
});

it('states that differ only in the order of their keys do not share a result', () => {
  const machine = createMachine({
    context: { seen: {}, order: [] },
    on: {
      see: {
        actions: assign({ seen: ({ context, event }) => ({ ...context.seen, [event.key]: 1 }) }),
      },
      list: { actions: assign({ order: ({ context }) => Object.keys(context.seen) }) },
    },
  });
  const inputs = [{ type: 'see', key: 'a' }, { type: 'see', key: 'b' }, { type: 'list' }];
  const ordered = { ...walker, machine, input: (draw) => inputs[draw(3)] };
  expect(walk(ordered, 500, 1).divergence).toBeNull();
});
