/** The fault model of the models that are ported from a specification. */
import { OURS, type FaultModel } from '../../../sim-core/lesson/fault-model.ts';

export const PORTED_FAULT_MODEL: FaultModel = {
  assumptions: [
    {
      sentence: 'The model follows a specification without restarts, so it keeps nothing on disk.',
      source: OURS,
      neededFor: 'safety',
      faults: ['restart'],
      lesson: 'raft/forgotten-vote',
    },
    {
      sentence: 'The model follows a specification in which no message arrives twice.',
      source: OURS,
      neededFor: 'safety',
      faults: ['duplication'],
      lesson: 'rpc/executed-twice',
      only: ['models/abd', 'models/lamport-mutex', 'models/paxos-register'],
    },
  ],
};
