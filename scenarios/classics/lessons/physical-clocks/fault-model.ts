/** Fault model: Hybrid logical clocks. */
import { formatRoundedTime, ms } from '../../../../sim-core/base/time.ts';
import { findLateMessage, listClockErrors } from '../../../../sim-core/lesson/evidence/events.ts';
import {
  anyOf,
  findNodeFault,
  type FaultyRun,
} from '../../../../sim-core/lesson/evidence/faulty-run.ts';
import { type FaultModel, OURS } from '../../../../sim-core/lesson/fault-model.ts';
import { prose } from '../../../shared/vocabulary.ts';

const DEFAULT_SKEW = ms(40);

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: 'A hybrid logical clock assumes that a replica never forgets what it has done.',
      source: 'Kulkarni et al., Logical Physical Clocks (2014)',
      neededFor: 'safety',
      faults: ['restart'],
      claims: ['the-last-edit-wins', 'the-replicas-agree'],
      lesson: 'raft/forgotten-vote',
    },
    {
      sentence: prose`A hybrid logical clock stays close to physical time only while the clocks
        differ by at most the skew.`,
      source: 'Kulkarni et al., Logical Physical Clocks (2014)',
      neededFor: 'safety',
      faults: ['clock'],
      claims: ['the-hlc-leads-by-at-most-the-skew'],
      findEvidence: findWideSkew,
      lesson: 'classics/commit-wait',
    },
    {
      sentence: prose`The replicas agree only if every edit reaches each of them, and this lesson
        sends an edit once.`,
      source: OURS,
      neededFor: 'progress',
      claims: ['the-replicas-agree'],
      faults: ['loss', 'partition', 'restart'],
      findEvidence: anyOf(
        findPartialBroadcast,
        findLateMessage(Infinity),
        findNodeFault('restart'),
      ),
      lesson: 'classics/gossip',
    },
  ],
  safetyClaims: ['the-last-edit-wins'],
};

function findWideSkew(run: FaultyRun): string | null {
  const errors = listClockErrors(run).map(({ error }) => error);
  const skew = Math.max(...errors) - Math.min(...errors);
  return skew > DEFAULT_SKEW ? `The clocks differed by ${formatRoundedTime(skew)}.` : null;
}

function findPartialBroadcast({ nodes, sends }: FaultyRun): string | null {
  const countSends = (node: string): number => sends.filter((send) => send.node === node).length;
  const sender = nodes.find((node) => countSends(node) % (nodes.length - 1) !== 0);
  return sender === undefined ? null : `${sender} sent its edit to only one replica.`;
}
