/** Fault model: Vector clocks. */
import type { FaultModel } from '../../../../sim-core/lesson/fault-model.ts';

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: 'Vector clocks assume that a process never forgets its vector.',
      source: 'Fidge (1988) and Mattern (1989), update rules',
      neededFor: 'safety',
      faults: ['restart'],
      lesson: 'raft/forgotten-vote',
    },
  ],
  safetyClaims: ['the-clocks-count-every-event'],
};
