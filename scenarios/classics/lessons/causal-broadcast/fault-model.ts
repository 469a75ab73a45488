/** Fault model: FIFO, causal and total order. */
import { OURS, type FaultModel } from '../../../../sim-core/lesson/fault-model.ts';
import { prose } from '../../../shared/vocabulary.ts';

const SOURCE = 'Accounts of Birman, Schiper and Stephenson (1991)';
const SEQUENCED = ['classics/causal-broadcast sequencer-with-fifo-links'];

export const faultModel: FaultModel = {
  mainClaims: ['causal-q1-before-its-answer'],
  safetyClaims: ['total-one-order-for-all'],
  assumptions: [
    {
      sentence: prose`The sequencer assumes reliable FIFO links, which bring it an author’s
        posts without a gap.`,
      source: SOURCE,
      neededFor: 'safety',
      faults: ['loss', 'partition'],
      links: ['Alice>sequencer'],
      claims: ['fifo-q1-before-q2', 'causal-q1-before-its-answer'],
      only: SEQUENCED,
      lesson: 'store/client-order',
    },
    {
      sentence: 'The only sequencer must not forget its counter or miss a post.',
      source: OURS,
      neededFor: 'safety',
      faults: ['restart'],
      nodes: ['sequencer'],
      only: SEQUENCED,
      lesson: 'queries/redis-lost',
    },
    {
      sentence: 'The only sequencer must stay up, because no other node takes over.',
      source: OURS,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['sequencer'],
      only: SEQUENCED,
      lesson: 'raft/election',
    },
    {
      sentence: 'A delivery rule only orders posts, and assumes that the links lose none.',
      source: SOURCE,
      neededFor: 'progress',
      faults: ['loss', 'partition'],
      lesson: 'classics/two-generals',
    },
    {
      sentence: 'The group is fixed, so nobody sends the earlier posts to a user who restarts.',
      source: OURS,
      neededFor: 'progress',
      faults: ['restart'],
      nodes: ['Alice', 'Bob', 'Carol'],
      lesson: 'pubsub/slow-joiner',
    },
  ],
};
