/** Fencing tokens across a restart of the storage. */
import { expect, it } from 'vitest';
import { standardStepper } from '../../../../sim-core/kernel/parts/stepper.ts';
import { storageMachine } from './nodes/storage.machine.ts';

const START = {
  self: { node: 'file', part: 'storage' },
  key: '',
  opened: { checks: 'reads and writes' },
};

function startAndHandle(restored, request) {
  const stepper = standardStepper();
  const { state } = stepper.start(storageMachine, { ...START, restored });
  return stepper.step(storageMachine, state, request).state.context;
}

it('the token of a read fences off an older writer after a restart', () => {
  const { disk } = startAndHandle(null, { type: 'read', lock: 2 });
  expect(startAndHandle({ disk }, { type: 'write', lock: 1, value: 7 }).value).toBe(0);
});
