/** Fault model of two-phase commit: it is safe while the logs survive, but it can block. */
import { mapHandlers } from '../../../../sim-core/lesson/evidence/events.ts';
import type { FaultModel } from '../../../../sim-core/lesson/fault-model.ts';

const PAPER = 'Gray and Lamport, Consensus on Transaction Commit';

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence:
        'Two-phase commit assumes that the coordinator and the participants keep their logs.',
      source: PAPER,
      neededFor: 'safety',
      faults: ['disk-loss'],
      lesson: 'raft/forgotten-vote',
    },
    {
      sentence: 'Two-phase commit finishes everywhere only if every crashed node restarts.',
      source: PAPER,
      neededFor: 'progress',
      faults: ['crash'],
      lesson: 'classics/paxos',
    },
    {
      sentence: 'The coordinator stays down here, so its only request must reach a participant.',
      source: PAPER,
      neededFor: 'progress',
      claims: ['a-participant-votes'],
      faults: ['loss', 'partition', 'restart'],
      messages: ['prepare'],
      findEvidence: (run) => {
        const handlers = mapHandlers(run);
        return run.sends.some(({ index }) => handlers.has(index)) ? null : 'No participant got it.';
      },
      lesson: 'classics/two-generals',
      only: ['classics/two-phase-commit coordinator-stays-down'],
    },
  ],
};
