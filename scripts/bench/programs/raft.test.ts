/** The kernel is fast because most steps bypass XState. This test counts the steps that do not. */
import { expect, it, vi } from 'vitest';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import { plainRunner } from './raft.ts';

it('takes the fast path for nearly every step of the Raft benchmark', ({ onTestFinished }) => {
  onTestFinished(() => void vi.restoreAllMocks());
  const { start, step } = standardStepper();
  const spies = new Set();
  const spyAndStart = (machine, input) => {
    spies.add(vi.spyOn(machine, 'transition'));
    return start(machine, input);
  };
  const events = plainRunner({ start: spyAndStart, step }, 5)(1);
  const slowSteps = [...spies].reduce((sum, spy) => sum + spy.mock.calls.length, 0);
  expect(slowSteps).toBeLessThan(events / 20);
});
