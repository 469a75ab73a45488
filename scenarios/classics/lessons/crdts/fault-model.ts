/** Fault model: CRDTs. */
import type { FaultModel } from '../../../../sim-core/lesson/fault-model.ts';
import { prose } from '../../../shared/vocabulary.ts';

const SOURCE =
  'Accounts of Shapiro et al., Convergent and Commutative Replicated Data Types (2011)';

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: prose`An OR-set assumes that a device keeps its cart when it restarts, so that
        it loses no edit and reuses no tag.`,
      source: SOURCE,
      neededFor: 'safety',
      faults: ['disk-loss'],
      lesson: 'store/one-copy',
    },
    {
      sentence: 'Every edit must reach both devices, so a device that crashes must come back.',
      source: SOURCE,
      neededFor: 'progress',
      faults: ['crash'],
      lesson: 'classics/gossip',
    },
  ],
};
