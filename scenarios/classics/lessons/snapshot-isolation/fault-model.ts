/** Fault model: Serializable transactions. */
import { type FaultModel, OURS } from '../../../../sim-core/lesson/fault-model.ts';
import { prose } from '../../../shared/vocabulary.ts';

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: 'Transactions assume that the database keeps its disk.',
      source: 'PostgreSQL manual, Reliability and the Write-Ahead Log',
      neededFor: 'safety',
      faults: ['disk-loss'],
      nodes: ['database'],
      lesson: 'store/one-copy',
    },
    {
      sentence: 'The database has no replica, so it must restart after a crash.',
      source: OURS,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['database'],
      lesson: 'classics/primary-backup',
    },
    {
      sentence: 'At least one doctor must stay up to run a transaction.',
      source: OURS,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['Alice', 'Bob'],
      upTo: 1,
      only: ['classics/snapshot-isolation serializable-snapshot-isolation'],
      lesson: 'queries/dead-owner',
    },
    {
      sentence: prose`A transaction holds its locks until it ends, so a doctor must come back after
        a crash to finish it.`,
      source: OURS,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['Alice', 'Bob'],
      only: ['classics/snapshot-isolation two-phase-locking'],
      lesson: 'locks/lease',
    },
  ],
};
