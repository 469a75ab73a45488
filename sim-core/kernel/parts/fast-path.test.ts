/**
 * Tests that flat machines using XState's own features step exactly as under XState's `transition`.
 */
import { expect, test } from 'vitest';
import { and, assign, cancel, enqueueActions, not, or, raise, setup, stateIn } from 'xstate';
import { walk } from '../../testing/walk.ts';
import { note } from './machine.ts';
import { definePart } from './part.ts';
import { referenceStepper, standardStepper, handlesInput } from './stepper.ts';

const START = { self: { node: 'A', part: 'p' }, peers: [], restored: null, key: '', opened: {} };
const TYPES = ['go', 'count', 'count', 'link.up', 'other'];

const isOdd = ({ context }) => context.n % 2 === 1;
const isLarge = ({ context }) => context.n > 1;
const count = assign(({ context }) => ({ n: (context.n + 1) % 4 }));
const addNote = (text) => note(() => text);

const machineSetup = setup({
  guards: {
    isOdd,
    isEven: not('isOdd'),
    isAbove: ({ context }, { least }) => context.n > least,
    isOddAndLarge: and(['isOdd', isLarge]),
  },
  actions: {
    note: () => {},
    send: count,
    reply: enqueueActions(({ enqueue, check }) => check('isEven') && enqueue(count)),
  },
});

function machineWith(here, root = {}) {
  return machineSetup.createMachine({
    context: { n: 0 },
    initial: 'there',
    states: { here, there: { entry: addNote('there'), on: { other: 'here' } } },
    on: { count: { actions: count } },
    ...root,
  });
}

function expectSameSteps(machine) {
  const input = (draw) => ({ type: TYPES[draw(TYPES.length)] });
  const { divergence, changes } = walk(
    { name: 'flat', machine, start: () => START, input },
    400,
    1,
  );
  expect(divergence).toBeNull();
  expect(changes).toBeGreaterThan(40);
}

test.each([
  ['not', not(isOdd)],
  ['and', and([isOdd, isLarge])],
  ['or', or([isOdd, isLarge])],
  ['stateIn', stateIn('here')],
  ['nested combinators', and([stateIn('here'), not(or(['isOdd', stateIn('there')]))])],
  ['a name', 'isOdd'],
  ['the name of a combinator', 'isOddAndLarge'],
  ['params', { type: 'isAbove', params: { least: 1 } }],
  ['computed params', not({ type: 'isAbove', params: ({ context }) => ({ least: context.n }) })],
])('a guard made with %s', (_, guard) => {
  expectSameSteps(
    machineWith({ on: { go: [{ guard, target: 'there' }, { actions: addNote('no') }] } }),
  );
  expectSameSteps(machineWith({ always: { guard, target: 'there' } }));
  expectSameSteps(machineWith({}, { on: { '*': [{ guard, actions: count }, '.here'] } }));
});

test.each([
  ['a raised input', { on: { go: { actions: raise({ type: 'count' }) } } }],
  ['a partial wildcard', { on: { 'link.*': 'there' } }],
  ['a forbidden transition', { on: { count: undefined, go: 'there' } }],
  ['an effect that is bound to assign', { on: { go: { actions: { type: 'send' } } } }],
  ['an effect that is bound to enqueueActions', { on: { go: { actions: { type: 'reply' } } } }],
  ['an assign that reads self', { entry: assign(({ self }) => ({ n: self.id ? 1 : 2 })) }],
  ['a cancel with a computed id', { on: { go: { actions: cancel(() => 'xstate.after.t.x') } } }],
  ['an undeclared delay', { after: { soon: 'there' } }],
  ['a guard that throws', { on: { go: { guard: ({ event }) => event.missing.field } } }],
])('a state with %s', (_, here) => expectSameSteps(machineWith(here)));

test.each([standardStepper(), referenceStepper()])('a step keeps the tags of the root', (steps) => {
  const machine = machineWith({ tags: 'own' }, { tags: 'root' });
  const { state } = steps.step(machine, steps.start(machine, START).state, { type: 'other' });
  expect([...state.tags]).toEqual(['root', 'own']);
});

test.each([standardStepper(), referenceStepper()])('a part’s undeclared timer is set', (steps) => {
  const timers = { soon: { low: 1, high: 1 } };
  const flat = setup({}).createMachine({
    context: {},
    initial: 'idle',
    states: { idle: { on: { go: 'waiting' } }, waiting: { after: { soon: 'idle' } } },
  });
  const { machine } = definePart({ name: 'p', machine: flat, timers, durable: [] });
  const { state, effects } = steps.step(machine, steps.start(machine, START).state, { type: 'go' });
  expect(state.value).toBe('waiting');
  expect(effects).toMatchObject([{ type: 'setTimer' }]);
});

test('maxIterations ends a loop of eventless transitions', () => {
  const loop = { always: { guard: ({ context }) => context.n < 3, actions: count } };
  expectSameSteps(machineWith(loop, { options: { maxIterations: 2 } }));
});

test('a partial wildcard handles connection inputs', () => {
  expect(handlesInput(machineWith({ on: { 'link.*': 'there' } }), 'link.down')).toBe(true);
  expect(handlesInput(machineWith({ on: { '*': 'there' } }), 'link.down')).toBe(false);
});
