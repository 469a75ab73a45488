/** The guard catches state machines that read a clock or random numbers, and no other code. */
import { describe, expect, it } from 'vitest';
import { defineMachine, update, when } from '../../sim-core/kernel/parts/machine.ts';
import { defineNode, definePart } from '../../sim-core/kernel/parts/part.ts';
import { referenceStepper, standardStepper } from '../../sim-core/kernel/parts/stepper.ts';
import { runTiny } from '../../sim-core/testing/tiny.ts';

const SOURCES: readonly (readonly [string, () => unknown])[] = [
  ['Math.random', () => Math.random()],
  ['Date.now', () => Date.now()],
  ['new Date()', () => new Date().getTime()],
  ['Date()', () => Date()],
  ['performance.now', () => performance.now()],
  ['crypto.randomUUID', () => crypto.randomUUID()],
  ['crypto.getRandomValues', () => crypto.getRandomValues(new Uint8Array(1))[0]],
];

const builder = defineMachine<{ readonly told: boolean }, { readonly type: 'go' }>()('moment');

/** Creates a node that calls `source` in an entry action, an update or a guard. */
function createNodes(source: () => unknown, where: 'entry' | 'update' | 'guard') {
  const callSource = update(() => ({ told: source() !== null }));
  const machine = builder.createMachine({
    context: { told: false },
    initial: 'waiting',
    states: {
      waiting: {
        ...(where === 'entry' ? { entry: callSource } : {}),
        after: {
          moment: {
            target: 'done',
            ...(where === 'update' ? { actions: callSource } : {}),
            ...(where === 'guard' ? { guard: when(() => source() !== null) } : {}),
          },
        },
      },
      done: {},
    },
  });
  const timers = { moment: { low: 1, high: 1 } };
  return [defineNode('A', 'all', [definePart({ name: 'fool', machine, timers, durable: [] })])];
}

describe.each(SOURCES)('a rule that calls %s is caught', (name, source) => {
  it.each(['entry', 'update', 'guard'] as const)('in its %s', (where) => {
    const caught = `${name} was called during a state machine step.`;
    const nodes = createNodes(source, where);
    expect(() => runTiny({ nodes, stepper: standardStepper() })).toThrow(caught);
    expect(() => runTiny({ nodes, stepper: referenceStepper() })).toThrow(caught);
  });

  it('and code outside state machines is unaffected', () => {
    expect(() => source()).not.toThrow();
  });
});

it('a date with explicit arguments is allowed everywhere', () => {
  const { outcome } = runTiny({ nodes: createNodes(() => new Date(0).getTime(), 'update') });
  expect(outcome.ended).toBe('quiet');
  expect(new Date(0)).toBeInstanceOf(Date);
  expect(Date.UTC(2012, 5, 12)).toBe(1339459200000);
});
