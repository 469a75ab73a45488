/** A new list for a job that reads the old one: how long does it have to wait? */
import { ms } from '../../../sim-core/base/time.ts';
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

const wants = { kind: 'fact', node: 'B', type: 'wants', data: { mode: 'exclusive' } } as const;
const writes = { kind: 'fact', node: 'B', type: 'holds', data: { mode: 'exclusive' } } as const;
const reads = { kind: 'fact', node: 'B', type: 'holds', data: { by: 'jobs' } } as const;

/** Of some 300: a job that is nearly done does not keep a list waiting for long. */
const NEARLY_DONE = ms(80);

export const question: Question = {
  stop(run) {
    const { job, done, comes } = jobIn(run);
    return done && comes && done.at - comes.at < NEARLY_DONE ? null : job;
  },

  ask: ({ variant }) => ({
    text:
      variant === 'reads-once'
        ? prose`B’s next job locks the list of members for reading, until it is done. If a new list
            arrives meanwhile, how long must it wait?`
        : prose`B’s next job locks the list of members for reading, and later reads it again. If a
            new list arrives meanwhile, how long must it wait?`,
    choices: [
      { text: 'until the job is done', because: 'Then the list is free.' },
      { text: 'not at all', because: 'A job that only reads is in no one’s way.' },
      { text: 'for ever', because: 'In the end the job waits, too.' },
    ],
  }),

  tell(run) {
    const { comes, done, again } = jobIn(run);
    const written = run.first({ ...writes, after: wants });
    const measure = timeFrom(again, comes);
    if (!written) {
      return {
        right: 2,
        decides: comes,
        label: 'between the two reads',
        shows: again,
        measure,
        happened: 'The new list waits for ever, and so does the whole ring.',
        because: prose`It came ${apart(comes, again)} before the job’s second read, which has to
          wait for it now. And it waits for the job, so neither can go on.`,
      };
    }
    const isAtOnce = written.at === comes?.at;
    return {
      right: isAtOnce ? 1 : 0,
      decides: again ?? comes,
      shows: written,
      happened: isAtOnce ? 'It did not have to wait.' : 'It waited until the job was done.',
      because: becauseOf(run, `It had to wait for ${apart(comes, done)}`),
      label: again ? 'The job reads again' : 'The new list arrives',
      measure,
    };
  },

  often: (variant) =>
    variant === 'reads-again'
      ? {
          ask: 'In how many of 100 runs is the whole ring stuck for ever?',
          counts: [2],
          yes: 'stuck for ever',
          no: 'went on after the job',
          by: { title: 'When the new list came, from the job’s second read', unit: 'ms' },
        }
      : null,
};

function becauseOf(run: Played, waited: string): string {
  const { comes, again } = jobIn(run);
  if (!again) return `${waited}. This job reads the list only once, and then needs no other lock.`;
  return again.index < (comes?.index ?? 0)
    ? prose`${waited}. The job had read the list for the second time ${apart(again, comes)} before
        it came, and needed no other lock.`
    : prose`${waited}. The job could read the list again meanwhile, because it already had the
      lock.`;
}

/** The job that runs when the new list comes, and its second look at the old one. */
function jobIn(run: Played) {
  const comes = run.first(wants);
  const job = run.all(reads).findLast(({ index }) => index < (comes?.index ?? 0)) ?? null;
  const isLater = ({ index }: { readonly index: number }) => index > (job?.index ?? 0);
  const done = run.all({ kind: 'fact', node: 'B', type: 'releases' }).find(isLater) ?? null;
  const looks = run.all({ kind: 'call', node: 'B', part: 'jobs', type: 'acquire_read' });
  const look = looks.find(isLater);
  const again = look && (!done || look.index < done.index) ? look : null;
  return { comes, job, done, again };
}
