/** Question: the behaviour of a member that is partitioned from the Master. */
import { formatGap, timeFrom, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { syncToA } from '../four-members.ts';
import sampled from './outcomes.json' with { type: 'json' };

const PARTITION = { kind: 'partition' } as const;
const done = { kind: 'fact', node: 'A', type: 'executed' } as const;
const suspected = { kind: 'fact', type: 'noticed', data: { value: 'A' } } as const;

export const question: Question = {
  // The outcome depends on whether SYNC 1 precedes the partition, so stop before either is visible.
  stop(run) {
    const partitionStart = run.first(PARTITION);
    const begins = run.first(syncToA(1));
    return partitionStart && begins && begins.index < partitionStart.index
      ? begins
      : partitionStart;
  },

  ask: ({ parameters }) => ({
    text: prose`A partition cuts A off from the Master, but not from Record, for
      ${formatSeconds(parameters['wall'])}. Just before or just after it begins, the Master tells
      all members to stop for a routine change.`,
    choices: [
      {
        text: 'A stops working before the Master can drop it',
        because: 'The Master has told all members to stop.',
      },
      {
        text: 'A works on during the partition, and all its results count',
        because: 'A does not know that it was dropped.',
        whyNot: 'Record knows that A has been dropped, and rejects its next result.',
      },
      {
        text: 'A works on during the partition, but a result is rejected',
        because: 'A no longer owns those jobs.',
        whyNot: 'Record accepts every result, without checking who is still a member.',
      },
    ],
  }),
  sampled,

  tell(run) {
    const partitionStart = run.first(PARTITION);
    const stopMessage = run.first(syncToA(1));
    const measure = timeFrom(partitionStart, stopMessage);
    const stopsItself = run.first({ kind: 'step', node: 'A', enters: 'suspended' });
    if (stopsItself) {
      return {
        right: 0,
        decides: stopsItself,
        label: 'A stops itself',
        shows: stopsItself,
        happened: 'A stopped itself.',
        because: prose`A has a lease, so it stops after 600 ms without confirmation from the
          Master.`,
        measure,
      };
    }
    const rejected = run.first({ kind: 'step', node: 'A', enters: 'out', after: suspected });
    const job = findJobAfterDrop(run);
    if (!job) {
      return {
        right: 0,
        decides: stopMessage,
        label: 'A is told to stop',
        shows: run.first(suspected),
        happened: 'A had already stopped.',
        because: prose`The Master told all members to stop ${formatGap(stopMessage, partitionStart)}
          before the
          partition.${run.variant === 'lease' ? '' : ' Otherwise A would have kept working.'}`,
        measure,
      };
    }
    const drop = run.first(suspected);
    const late = `The Master dropped A ${formatGap(drop, job)} before A finished this job.`;
    return {
      right: rejected ? 2 : 1,
      decides: job,
      shows: rejected ?? job,
      measure,
      label: rejected ? 'This result is rejected' : 'A keeps working',
      happened: rejected
        ? 'A kept working, and its result was rejected.'
        : 'A kept working, and its results were recorded.',
      because: !drop
        ? 'The Master heard from A again in time and did not drop A.'
        : rejected
          ? `${late} The record shows that A is no longer a member.`
          : `${late} Another member also ran the job, and both results were recorded.`,
    };
  },

  often: (variant) =>
    variant === 'lease'
      ? null
      : {
          ask: 'In how many of 100 runs does A keep working after it is dropped?',
          counts: [1, 2],
          yes: 'kept working',
          no: 'had already stopped',
          by: { title: 'The Master’s stop message to A, relative to the partition', unit: 'ms' },
        },
};

function formatSeconds(milliseconds = 0): string {
  return `${milliseconds / 1000} s`;
}

/** Finds the first job that A finishes after it is dropped and before the partition heals. */
function findJobAfterDrop(run: RunHistory) {
  const isDropped = run.first(suspected) !== null;
  const job = run.first({ ...done, after: isDropped ? suspected : PARTITION });
  const heals = run.first({ kind: 'heal' });
  return job && (!isDropped || (heals && job.index < heals.index)) ? job : null;
}
