/** Tests of state diagrams and of the microsteps reported for a step. */
import { expect, it } from 'vitest';
import { defineMachine, fact, setTimer, update, when } from './machine.ts';
import { definePart, type PartInput } from './part.ts';
import { explainStep, buildStateDiagram } from './state-diagram.ts';
import { standardStepper, type Input } from './stepper.ts';

it('lists nested states with their initial states and actions', () => {
  const { root } = buildStateDiagram(PART);
  expect(root).toMatchObject({ path: '', kind: 'compound', initial: 'closed' });
  const [closed, open, gone] = root.states;
  expect(closed).toMatchObject({ path: 'closed', kind: 'atomic', blocking: true });
  expect(closed?.exit).toEqual([{ does: 'update', rule: 'count', about: '' }]);
  expect(open).toMatchObject({ path: 'open', kind: 'parallel', initial: null });
  expect(open?.states.map(({ path, initial }) => [path, initial])).toEqual([
    ['open.light', 'open.light.off'],
    ['open.fan', 'open.fan.slow'],
  ]);
  expect(gone).toMatchObject({ path: 'gone', kind: 'final' });
});

it('names each transition’s trigger, guard, targets and rules', () => {
  const { transitions } = buildStateDiagram(PART);
  expect(transitions.find(({ on }) => on.name === 'patience')).toMatchObject({
    from: 'open',
    to: ['closed'],
    on: { kind: 'timer', name: 'patience' },
  });
  expect(transitions.find(({ on }) => on.name === 'ring')).toMatchObject({ on: { kind: 'timer' } });
  expect(transitions.find(({ guard }) => guard === 'mayOpen')).toMatchObject({
    from: 'closed',
    to: ['open'],
    on: { kind: 'input', name: 'push' },
    actions: [
      { does: 'fact', rule: 'told' },
      { does: 'setTimer', rule: '', about: 'ring' },
    ],
  });
  expect(transitions.find(({ on }) => on.kind === 'always')).toMatchObject({ guard: 'isOld' });
});

it('reports the transitions taken and the guards that failed before them', () => {
  const { transitions } = buildStateDiagram(PART);
  const [pushed] = stepsAfter([{ type: 'push', hard: true }]);
  expect(pushed?.transitions.map((number) => transitions[number]?.guard)).toEqual(['mayOpen']);
  expect(pushed?.rejected).toEqual([]);
  expect(pushed?.left).toEqual(['closed']);
  expect(pushed?.entered).toEqual([
    'open',
    'open.light',
    'open.light.off',
    'open.fan',
    'open.fan.slow',
  ]);
  const [softly] = stepsAfter([{ type: 'push', hard: false }]);
  expect(softly?.rejected.map((number) => transitions[number]?.guard)).toEqual([
    'mayOpen',
    'isWorn',
  ]);
  expect(softly).toMatchObject({ left: ['closed'], entered: ['closed'], value: 'closed' });
});

it('reports one transition per region, and none for an unhandled input', () => {
  const { transitions } = buildStateDiagram(PART);
  const both = stepsAfter([{ type: 'push', hard: true }, { type: 'press' }]);
  expect(both[0]?.transitions.map((number) => transitions[number]?.from)).toEqual([
    'open.light.off',
    'open.fan.slow',
  ]);
  expect(stepsAfter([{ type: 'press' }])).toMatchObject([
    { transitions: [], left: [], entered: [] },
  ]);
});

it('reports an eventless transition as a separate microstep', () => {
  const pushes = Array.from({ length: 3 }, () => ({ type: 'push', hard: false }));
  const steps = stepsAfter(pushes);
  expect(steps.map(({ value }) => value)).toEqual(['closed', 'gone']);
  expect(steps[1]).toMatchObject({ left: ['closed'], entered: ['gone'] });
});

it('reports the states entered at the start', () => {
  expect(
    explainStep({ machine: PART.machine, partInput: START_INPUT, before: null, input: null }),
  ).toEqual([
    {
      input: 'xstate.init',
      transitions: [],
      rejected: [],
      left: [],
      entered: ['', 'closed'],
      value: 'closed',
    },
  ]);
});

interface Push {
  readonly type: 'push';
  readonly hard: boolean;
}

it('reports failed guards of wildcard transitions', () => {
  const post = defineMachine<Record<never, never>, { readonly type: string }>()();
  const isLetter = (_post: object, { type }: { readonly type: string }): boolean =>
    type === 'letter';
  const machine = post.createMachine({
    id: 'post',
    context: {},
    initial: 'open',
    states: {
      open: {
        on: { '*': [{ guard: when(isLetter), actions: fact(told) }, { actions: fact(told) }] },
      },
    },
  });
  const { state: before } = standardStepper().start(machine, START_INPUT);
  const steps = explainStep({ machine, partInput: START_INPUT, before, input: { type: 'parcel' } });
  expect(steps).toMatchObject([{ transitions: [1], rejected: [0] }]);
});

type Door = { readonly pushes: number };

const door = defineMachine<Door, Push | { readonly type: 'press' | 'ring' }>()('patience');

function mayOpen(_door: Door, { hard }: Push): boolean {
  return hard;
}

function isOld({ pushes }: Door): boolean {
  return 3 <= pushes;
}

function isWorn({ pushes }: Door): boolean {
  return 9 <= pushes;
}

function count({ pushes }: Door): Partial<Door> {
  return { pushes: pushes + 1 };
}

function told() {
  return { fact: 'executed', request: 'A#1' } as const;
}

const PART = definePart({
  name: 'door',
  timers: { patience: { low: 1, high: 1 }, ring: { low: 1, high: 1 } },
  durable: [],
  machine: door.createMachine({
    id: 'door',
    context: { pushes: 0 },
    initial: 'closed',
    states: {
      closed: {
        tags: 'blocking',
        exit: update(count),
        always: { guard: when(isOld), target: 'gone' },
        on: {
          push: [
            {
              guard: when(mayOpen),
              target: 'open',
              actions: [fact(told), setTimer(() => ({ name: 'ring', key: '' }))],
            },
            { guard: when(isWorn), target: 'gone' },
            { target: 'closed', reenter: true },
          ],
          ring: {},
        },
      },
      open: {
        type: 'parallel',
        after: { patience: 'closed' },
        states: {
          light: { initial: 'off', states: { off: { on: { press: 'on' } }, on: {} } },
          fan: { initial: 'slow', states: { slow: { on: { press: 'fast' } }, fast: {} } },
        },
      },
      gone: { type: 'final' },
    },
  }),
});

const START_INPUT: PartInput = {
  self: { node: 'A', part: 'door' },
  peers: ['A'],
  restored: null,
  key: '',
  opened: {},
};

/** Returns the microsteps of the last input. */
function stepsAfter(inputs: readonly Input[]) {
  const stepper = standardStepper();
  let { state } = stepper.start(PART.machine, START_INPUT);
  for (const input of inputs.slice(0, -1)) state = stepper.step(PART.machine, state, input).state;
  const input = inputs.at(-1) ?? null;
  return explainStep({ machine: PART.machine, partInput: START_INPUT, before: state, input });
}
