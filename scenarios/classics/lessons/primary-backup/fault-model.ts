/** Fault model: Primary-backup replication. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { findEarlyEvent, selectEvents } from '../../../../sim-core/lesson/evidence/events.ts';
import type { FaultyRun } from '../../../../sim-core/lesson/evidence/faulty-run.ts';
import { selectNodes } from '../../../../sim-core/lesson/evidence/quorum.ts';
import { OURS, type FaultModel } from '../../../../sim-core/lesson/fault-model.ts';
import { TCP_NEVER_DUPLICATES } from '../../../shared/tcp-assumption.ts';
import { prose } from '../../../shared/vocabulary.ts';

const SOURCE = 'MIT 6.824 (2013), Lab 2';

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: 'Primary-backup assumes that the view service never forgets the current view.',
      source: SOURCE,
      neededFor: 'safety',
      faults: ['restart'],
      nodes: ['views'],
      lesson: 'raft/forgotten-vote',
    },
    {
      sentence: 'The data is only in memory, so the primary and its backup must not both crash.',
      source: SOURCE,
      neededFor: 'safety',
      faults: ['crash', 'restart'],
      nodes: ['S*'],
      upTo: 1,
      claims: ['acknowledged-writes-survive'],
      findEvidence: findLostPrimary,
      lesson: 'store/one-copy',
    },
    TCP_NEVER_DUPLICATES,
    {
      sentence: prose`Failover assumes that the next primary does not crash before a live backup
        has its state.`,
      source: SOURCE,
      neededFor: 'progress',
      faults: ['crash', 'restart'],
      nodes: ['S*'],
      findEvidence: findLostPrimary,
      lesson: 'store/one-copy',
    },
    {
      sentence: 'The first view change always promotes S2, so S2 must not have crashed before it.',
      source: OURS,
      neededFor: 'progress',
      faults: ['crash', 'restart'],
      nodes: ['S2'],
      findEvidence: findEarlyEvent(
        { kind: 'crash', node: 'S2' },
        { kind: 'send', node: 'S2', type: 'transfer' },
        'S2 crashed before it had become primary',
      ),
      lesson: 'store/one-copy',
    },
    {
      sentence: 'Failover needs the view service.',
      source: SOURCE,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['views'],
      lesson: 'ring/master-dies',
    },
    {
      sentence: 'A client that crashes does not resume its operations.',
      source: OURS,
      neededFor: 'progress',
      faults: ['crash', 'restart'],
      nodes: ['C*'],
      lesson: 'store/lost-reply',
    },
  ],
};

/** In the latest view, no server that is still running has the state. */
function findLostPrimary(run: FaultyRun): string | null {
  const change = selectEvents(run, { kind: 'send', node: 'views', type: 'view' }).at(-1);
  const view = Number(getFields(change?.data ?? null)['view'] ?? 1);
  const holders = ['primary', 'backup'].flatMap((role) => {
    return selectEvents(run, {
      kind: 'fact',
      data: { shape: 'span start', name: `${role}, view ${view}` },
    });
  });
  const isKept = holders.some(({ node, index }) => {
    return (
      run.end.isRunning(node) &&
      selectEvents(run, { kind: 'crash', node }).every((one) => one.index < index)
    );
  });
  const running = selectNodes(run, 'S*').filter((node) => run.end.isRunning(node));
  if (running.length < 2) return 'No second server is left to be the backup.';
  return isKept ? null : `No running server has the state of view ${view}.`;
}
