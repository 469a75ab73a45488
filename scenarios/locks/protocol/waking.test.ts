/** Another thread takes the lock after a waiter was notified but before it runs. */
import { expect, it } from 'vitest';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import { createLockMachine } from './nodes/lock.machine.ts';
import { LOCK } from './nodes/python.ts';

const START = { self: { node: 'process', part: 'lock' }, key: '', opened: {} };

it('a notified thread waits again if the lock is taken', () => {
  const stepper = standardStepper();
  const machine = createLockMachine(LOCK, 'lock');
  let { state } = stepper.start(machine, START);
  for (const input of [
    { type: 'acquire', from: 'A' },
    { type: 'acquire', from: 'B' },
    { type: 'release', from: 'A' },
    { type: 'acquire', from: 'C' },
    { type: 'xstate.after.wakes.lock.waking' },
  ]) {
    ({ state } = stepper.step(machine, state, input));
  }
  expect(state.context).toMatchObject({
    holders: [{ thread: 'C' }],
    waiting: [{ thread: 'B', woken: false }],
  });
});
