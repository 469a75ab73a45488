/** Fault model of ABD: reliable links with any delay, and nodes that stop for good. */
import { majoritySize } from '../../../../sim-core/base/random/integers.ts';
import { isLeftOpen } from '../../../../sim-core/kernel/events/event.ts';
import { selectEvents } from '../../../../sim-core/lesson/evidence/events.ts';
import type { FaultyRun } from '../../../../sim-core/lesson/evidence/faulty-run.ts';
import { selectNodes } from '../../../../sim-core/lesson/evidence/quorum.ts';
import type { FaultModel } from '../../../../sim-core/lesson/fault-model.ts';
import { prose } from '../../../shared/vocabulary.ts';

const PAPER = 'Accounts of Attiya, Bar-Noy and Dolev (1995)';

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: prose`ABD keeps its versions in memory, and assumes that a crashed replica or writer
        stays down.`,
      source: PAPER,
      neededFor: 'safety',
      faults: ['restart'],
      nodes: ['R*', 'writer'],
      lesson: 'raft/forgotten-vote',
    },
    {
      sentence:
        'ABD needs replies from a majority, so only one replica may crash or lose a message.',
      source: PAPER,
      neededFor: 'progress',
      faults: ['crash', 'loss'],
      nodes: ['R*'],
      upTo: 1,
      findEvidence: findMissingReplies,
      lesson: 'raft/leader-in-the-minority',
    },
    {
      sentence: 'ABD assumes reliable links, so it does not resend what a partition has dropped.',
      source: PAPER,
      neededFor: 'progress',
      faults: ['partition'],
      findEvidence: findMissingReplies,
      lesson: 'rpc/blocked-forever',
    },
  ],
};

function findMissingReplies(run: FaultyRun): string | null {
  const replicas = selectNodes(run, 'R*');
  for (const { node } of run.events.filter(isLeftOpen)) {
    const request = selectEvents(run, { kind: 'send', node }).at(-1)?.request;
    const replies = selectEvents(run, { kind: 'deliver', node }).filter(
      (one) => one.request === request,
    );
    const { size } = new Set(replies.map(({ peer }) => peer));
    if (size < majoritySize(replicas.length))
      return `The last request of ${node} got replies from ${size} of ${replicas.length} replicas.`;
  }
  return null;
}
