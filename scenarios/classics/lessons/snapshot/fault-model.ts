/** Fault model: Consistent global snapshots. */
import type { FaultModel } from '../../../../sim-core/lesson/fault-model.ts';

const SOURCE = 'Accounts of Chandy and Lamport, Distributed Snapshots (1985)';

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: 'Chandy–Lamport assumes that a channel delivers every transfer exactly once.',
      source: SOURCE,
      neededFor: 'safety',
      faults: ['loss', 'duplication', 'partition'],
      messages: ['pay'],
      lesson: 'rpc/executed-twice',
    },
    {
      sentence: 'Chandy–Lamport assumes that no bank loses its state or misses a transfer.',
      source: SOURCE,
      neededFor: 'safety',
      faults: ['restart'],
      lesson: 'store/one-copy',
    },
    {
      sentence: 'A snapshot completes only if every marker arrives.',
      source: SOURCE,
      neededFor: 'progress',
      faults: ['loss', 'partition'],
      messages: ['marker'],
      lesson: 'classics/two-generals',
    },
    {
      sentence: 'A snapshot completes only if every bank stays up to record its part.',
      source: SOURCE,
      neededFor: 'progress',
      faults: ['crash'],
      lesson: 'ring/member-dies',
    },
  ],
};
