/** A client that loses its server fails the pending calls in the order in which it sent them. */
import { expect, it } from 'vitest';
import { standardStepper } from '../../sim-core/kernel/parts/stepper.ts';
import { withPermutedKeys } from '../../sim-core/testing/permuted.ts';
import { connectionsMachine } from '../queries/protocol/postgres/client.machine.ts';
import { clientMachine } from './redis/client.machine.ts';

// The ids pass from one digit to two.
const CALLERS = Array.from({ length: 12 }, (_, index) => `thread${index}`);

it.each([
  ['Redis', clientMachine, { servers: ['S'] }, { type: 'command', command: { type: 'GET' } }],
  ['PostgreSQL', connectionsMachine, { server: 'S' }, { type: 'execute', statement: {} }],
])('%s, whatever the order of the keys in its state', (_, machine, opened, call) => {
  const stepper = withPermutedKeys(standardStepper(), 1);
  let { state } = stepper.start(machine, { self: { node: 'A' }, opened });
  for (const from of CALLERS) ({ state } = stepper.step(machine, state, { ...call, from }));
  const { effects } = stepper.step(machine, state, { type: 'link.down', peer: 'S' });
  expect(effects.flatMap(({ params }) => params).map(({ part }) => part)).toEqual(CALLERS);
});
