/** Fault model: Lamport clocks. */
import type { FaultModel } from '../../../../sim-core/lesson/fault-model.ts';

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: 'Lamport clocks assume that a process never forgets its counter.',
      source: 'Lamport, Time, Clocks, and the Ordering of Events (1978), rule IR1',
      neededFor: 'safety',
      faults: ['restart'],
      lesson: 'raft/forgotten-vote',
    },
  ],
  safetyClaims: ['the-clocks-count-every-event'],
};
