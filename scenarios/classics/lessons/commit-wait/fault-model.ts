/** Fault model: Commit wait. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import { citeEvent, listClockErrors } from '../../../../sim-core/lesson/evidence/events.ts';
import type { FaultyRun } from '../../../../sim-core/lesson/evidence/faulty-run.ts';
import { type FaultModel, OURS } from '../../../../sim-core/lesson/fault-model.ts';
import { prose } from '../../../shared/vocabulary.ts';

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: 'Commit wait assumes that each shard’s clock is within ε of true time.',
      source: 'Corbett et al., Spanner (2012), TrueTime',
      neededFor: 'safety',
      faults: ['clock'],
      nodes: ['S1', 'S2'],
      findEvidence: findWrongClock,
      lesson: 'classics/physical-clocks',
    },
    {
      sentence: 'A shard stands for a whole Paxos group, which never loses its log.',
      source: OURS,
      neededFor: 'safety',
      faults: ['disk-loss'],
      nodes: ['S1', 'S2'],
      claims: ['external-consistency'],
      lesson: 'classics/paxos',
    },
    {
      sentence: prose`The client and the shards have no replicas here, so each must restart after a
        crash.`,
      source: OURS,
      neededFor: 'progress',
      faults: ['crash'],
      lesson: 'classics/paxos',
    },
  ],
};

function findWrongClock(run: FaultyRun): string | null {
  const wrong = listClockErrors(run).find(
    ({ event, error }) => Math.abs(error) > Number(getFields(event.data)['uncertainty']),
  );
  const time = formatRoundedTime(Math.abs(wrong?.error ?? 0));
  return citeEvent(wrong?.event, ({ node }) => `${node}’s clock was off by ${time}`);
}
