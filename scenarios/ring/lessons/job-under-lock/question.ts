/** Question: how long does a new member list wait for a job that is reading the old list? */
import { ms } from '../../../../sim-core/base/time.ts';
import { formatGap, timeFrom, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const wants = { kind: 'fact', node: 'B', type: 'wants', data: { mode: 'exclusive' } } as const;
const writes = { kind: 'fact', node: 'B', type: 'holds', data: { mode: 'exclusive' } } as const;
const reads = { kind: 'fact', node: 'B', type: 'holds', data: { by: 'jobs' } } as const;

/**
 * Remaining time below which a job counts as nearly done, and hardly blocks the new list. A whole
 * job takes about 300 ms.
 */
const NEARLY_DONE = ms(80);

export const question: Question = {
  stop(run) {
    const { job, done, comes } = findRunningJob(run);
    return done && comes && done.at - comes.at < NEARLY_DONE ? null : job;
  },

  ask: () => ({
    text: prose`B’s job thread keeps running despite the Master’s “stop”, and is about to start a
      job. The new list reaches B during that job, early or late.`,
    choices: [
      {
        text: 'The new list is installed when the job ends',
        because: 'The job then releases its lock.',
      },
      {
        text: 'The new list is installed during the job',
        because: 'A job that only reads blocks no one.',
        whyNot: prose`The write lock is exclusive, so it must wait until the job releases its read
          lock.`,
      },
      {
        text: 'The new list is never installed',
        because: 'The job ends up waiting too.',
        violates: 'deadlock',
      },
    ],
  }),
  order: [1, 0, 2],
  sampled,

  tell(run) {
    const { comes, done, again } = findRunningJob(run);
    const written = run.first({ ...writes, after: wants });
    const measure = timeFrom(again, comes);
    if (!written) {
      return {
        right: 2,
        decides: comes,
        label: 'between the two reads',
        shows: again,
        measure,
        happened: 'The new list waits forever, and so do all the members.',
        because: prose`The new list arrived ${formatGap(comes, again)} before the job’s second read,
          which now waits for the new list. The new list waits for the job, so neither can
          continue.`,
      };
    }
    const isImmediate = written.at === comes?.at;
    return {
      right: isImmediate ? 1 : 0,
      decides: again ?? comes,
      shows: written,
      happened: isImmediate
        ? 'The new list did not have to wait.'
        : 'The new list waited until the job was done.',
      because: explain(run, `It had to wait for ${formatGap(comes, done)}`),
      label: again ? 'The job reads again' : 'The new list arrives',
      measure,
    };
  },

  often: (variant) =>
    variant === 'reads-again'
      ? {
          ask: 'In how many of 100 runs is the whole ring stuck forever?',
          counts: [2],
          yes: 'stuck forever',
          no: 'resumed after the job',
          by: { title: 'Arrival of the new list, relative to the job’s second read', unit: 'ms' },
        }
      : null,
};

function explain(run: RunHistory, waited: string): string {
  const { comes, again } = findRunningJob(run);
  if (!again) return `${waited}. This job reads the list only once and needs no other lock.`;
  return again.index < (comes?.index ?? 0)
    ? prose`${waited}. The job’s second read came ${formatGap(again, comes)} before the new list,
      and the job needed no other lock.`
    : prose`${waited}. The job could read the list again meanwhile, because it already held the
      lock.`;
}

/** Finds the job that is running when the new list arrives, and its second read of the old list. */
function findRunningJob(run: RunHistory) {
  const comes = run.first(wants);
  const job = run.all(reads).findLast(({ index }) => index < (comes?.index ?? 0)) ?? null;
  const isLater = ({ index }: { readonly index: number }) => index > (job?.index ?? 0);
  const done = run.all({ kind: 'fact', node: 'B', type: 'releases' }).find(isLater) ?? null;
  const readCalls = run.all({ kind: 'call', node: 'B', part: 'jobs', type: 'acquire_read' });
  const readCall = readCalls.find(isLater);
  const again = readCall && (!done || readCall.index < done.index) ? readCall : null;
  return { comes, job, done, again };
}
