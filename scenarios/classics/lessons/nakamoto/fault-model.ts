/** Fault model: Nakamoto consensus. */
import { type FaultModel, OURS } from '../../../../sim-core/lesson/fault-model.ts';

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: 'The miner stands for all honest miners, who never all lose the chain.',
      source: OURS,
      neededFor: 'safety',
      faults: ['disk-loss'],
      nodes: ['miner'],
      lesson: 'store/one-copy',
    },
    {
      sentence: 'The only honest miner and the merchant must restart after a crash.',
      source: OURS,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['miner', 'merchant'],
      lesson: 'store/one-copy',
    },
  ],
};
