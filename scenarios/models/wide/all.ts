/** The wide models of Raft, the ring and the locks. `npm run detection` measures what they find. */
import type { Model } from '../define/model.ts';
import { locksFencing, locksLeases } from './leases.ts';
import { locksCalls } from './locks.ts';
import { raftFaults } from './raft-faults.ts';
import { raftJobs, raftLogRepair, raftOldReplies, raftReads } from './raft.ts';
import { ringFaults } from './ring-faults.ts';
import { ringEpochs, ringRecovery } from './ring.ts';

export const WIDE_MODELS: readonly Model[] = [
  raftLogRepair,
  raftOldReplies,
  raftReads,
  raftJobs,
  raftFaults,
  ringEpochs,
  ringRecovery,
  ringFaults,
  locksCalls,
  locksFencing,
  locksLeases,
];

/** Returns the wide models of a family, such as `raft`. */
export function findWideModels(family: string): readonly Model[] {
  return WIDE_MODELS.filter(({ id }) => id.startsWith(`models/${family}-`));
}
