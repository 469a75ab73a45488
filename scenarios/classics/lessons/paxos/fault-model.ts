/** Fault model of Paxos: nodes may stop and restart, and messages may be lost, late or repeated. */
import { majoritySize } from '../../../../sim-core/base/random/integers.ts';
import { matchesName, type FaultyRun } from '../../../../sim-core/lesson/evidence/faulty-run.ts';
import { selectNodes } from '../../../../sim-core/lesson/evidence/quorum.ts';
import type { FaultModel } from '../../../../sim-core/lesson/fault-model.ts';

const PAPER = 'Lamport, Paxos Made Simple (2001)';

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: 'Paxos assumes that acceptors and proposers keep their disks.',
      source: `${PAPER}, sections 2.1 and 2.5`,
      neededFor: 'safety',
      faults: ['disk-loss'],
      nodes: ['A*', 'P*'],
      lesson: 'raft/forgotten-vote',
    },
    {
      sentence: 'Paxos needs a majority of the acceptors to choose a value.',
      source: `${PAPER}, section 2.2`,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['A*'],
      upTo: 1,
      findEvidence: findMissingAcceptors,
      lesson: 'raft/leader-in-the-minority',
    },
    {
      sentence: 'Paxos needs one running proposer to choose a value.',
      source: `${PAPER}, section 2.4`,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['P*'],
      upTo: 1,
      except: ['classics/paxos distinguished-proposer'],
      lesson: 'raft/election',
    },
    {
      sentence: 'A distinguished proposer must keep running, unless an election replaces it.',
      source: `${PAPER}, section 2.4`,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['P1'],
      only: ['classics/paxos distinguished-proposer'],
      lesson: 'raft/election',
    },
  ],
  isAvailable(run) {
    const others = run.nodes.filter((node) => !matchesName('A*', node));
    const acceptors = selectNodes(run, 'A*');
    const reached = acceptors.filter((one) =>
      others.every((node) => run.end.isConnected(one, node)),
    );
    const group = run.end.findLargestGroup([...others, ...reached]);
    return (
      others.every((node) => group.includes(node)) &&
      group.length >= others.length + majoritySize(acceptors.length)
    );
  },
};

/** @internal */
export function findMissingAcceptors(run: FaultyRun): string | null {
  const acceptors = selectNodes(run, 'A*');
  const { length } = acceptors.filter((node) => run.end.isRunning(node));
  return length < majoritySize(acceptors.length)
    ? `That leaves ${length} of ${acceptors.length} acceptors.`
    : null;
}
