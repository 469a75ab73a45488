/** Timeout race: a thread times out after it was notified but before it runs. */
import { expect, it } from 'vitest';
import { readState, standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import { createLockMachine } from './nodes/lock.machine.ts';
import { LOCK } from './nodes/python.ts';

const START = { self: { node: 'process', part: 'lock' }, key: '', opened: {} };

it.each([
  ['the next waiter gets it', ['A', 'B', 'C'], ['A true', 'A true', 'B false', 'C true']],
  ['the lock stays free', ['A', 'B'], ['A true', 'A true', 'B false']],
])('does not get the lock: %s', (_, threads, expected) => {
  const stepper = standardStepper();
  const machine = createLockMachine(LOCK, 'lock');
  let { state } = stepper.start(machine, START);
  const results = [];
  for (const input of [
    ...threads.map((from) => ({ type: 'acquire', from, timeout: from === 'B' ? 5 : -1 })),
    { type: 'release', from: 'A' },
    { type: 'timeout', key: 'B' },
    { type: 'xstate.after.wakes.lock.waking' },
  ]) {
    const next = stepper.step(machine, state, input);
    state = next.state;
    for (const { type, params } of next.effects) {
      if (type === 'call') results.push(`${params.part} ${params.payload.acquired}`);
    }
  }
  expect(results).toEqual(expected);
  expect(readState(state).value).toBe('quiet');
});
