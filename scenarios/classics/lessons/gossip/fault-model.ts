/** Fault model: Anti-entropy and tombstones. */
import { OURS, type FaultModel } from '../../../../sim-core/lesson/fault-model.ts';
import { prose } from '../../../shared/vocabulary.ts';

const SOURCE = 'Demers et al., Epidemic Algorithms for Replicated Database Maintenance (1987)';

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: prose`A replica must keep its disk: without it, the replica restarts from its
        first state, which has x.`,
      source: OURS,
      neededFor: 'safety',
      faults: ['disk-loss'],
      claims: ['a-deleted-entry-stays-deleted'],
      lesson: 'raft/forgotten-vote',
    },
    {
      sentence: 'A delete reaches every replica only if each crashed replica comes back.',
      source: SOURCE,
      neededFor: 'progress',
      faults: ['crash'],
      lesson: 'store/one-copy',
    },
  ],
};
