/** A server with `appendfsync always`. */
import { expect, it } from 'vitest';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import { createServerMachine } from './server.machine.ts';

const START = { self: { node: 'Redis', part: 'redis' }, key: '', opened: {} };

it('a persistent server writes to disk before it replies', () => {
  const stepper = standardStepper();
  const machine = createServerMachine({}, true);
  const { state } = stepper.start(machine, START);
  const { effects } = stepper.step(machine, state, { type: 'INCR', key: 'counter', clock: 0 });
  const types = effects.map(({ type }) => type);
  expect(types.slice(0, types.indexOf('reply'))).toContain('persist');
});
