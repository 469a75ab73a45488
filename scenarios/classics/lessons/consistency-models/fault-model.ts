/** Fault model: Consistency models and CAP. */
import { findLateMessage } from '../../../../sim-core/lesson/evidence/events.ts';
import {
  anyOf,
  findNodeFault,
  type FaultyRun,
} from '../../../../sim-core/lesson/evidence/faulty-run.ts';
import { OURS, type FaultModel } from '../../../../sim-core/lesson/fault-model.ts';
import { prose } from '../../../shared/vocabulary.ts';

const LESSON = 'classics/consistency-models';
const LINEARIZABLE = [`${LESSON} linearizable`, `${LESSON} linearizable-p2-cut-off`];
const SEQUENTIAL = `${LESSON} sequential`;

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: 'The leader keeps the store’s only copy in memory, so it must not restart.',
      source: OURS,
      neededFor: 'safety',
      faults: ['restart'],
      nodes: ['leader'],
      only: LINEARIZABLE,
      lesson: 'store/one-copy',
    },
    {
      sentence: prose`The sequential store assumes that every replica gets all of the leader’s
        updates.`,
      source: OURS,
      neededFor: 'safety',
      faults: ['loss', 'partition'],
      links: ['leader>*'],
      messages: ['update'],
      only: [SEQUENTIAL],
      lesson: 'kvs/lost-setroot',
    },
    {
      sentence: prose`A process sends each request once, so it must reach the leader and get the
        reply.`,
      source: OURS,
      neededFor: 'progress',
      faults: ['loss', 'partition', 'crash', 'restart'],
      nodes: ['leader'],
      findEvidence: anyOf(
        findMissedMessage,
        findLateMessage(Infinity),
        findNodeFault('crash', 'restart'),
      ),
      only: [...LINEARIZABLE, SEQUENTIAL],
      lesson: 'rpc/blocked-forever',
    },
    {
      sentence: prose`A process that reads its own replica can continue only while it keeps that
        replica.`,
      source: 'Jepsen, Consistency Models, sticky availability',
      neededFor: 'progress',
      faults: ['restart'],
      nodes: ['P*'],
      except: LINEARIZABLE,
      lesson: 'store/replica-read',
    },
    {
      sentence: 'A process must be running to finish its program.',
      source: 'Jepsen, Consistency Models',
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['P*'],
      lesson: 'queries/dead-owner',
    },
  ],
};

/** Looks at a process that is left waiting. P2 comes last, because a variant cuts it off. */
function findMissedMessage(run: FaultyRun): string | null {
  const waiting = run.violation?.subjects?.find((node) => node !== 'P2') ?? 'P2';
  const sends = run.sends.filter(({ node, peer }) => node === waiting || peer === waiting);
  return findLateMessage(Infinity)({ ...run, sends });
}
