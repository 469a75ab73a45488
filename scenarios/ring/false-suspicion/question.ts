/** Question: the behaviour of a member that is partitioned from the Master. */
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { syncToA } from '../four-members.ts';

const wall = { kind: 'partition' } as const;
const done = { kind: 'fact', node: 'A', type: 'executed' } as const;
const givenUp = { kind: 'fact', type: 'noticed', data: { value: 'A' } } as const;

export const question: Question = {
  // The outcome depends on whether SYNC 1 precedes the partition, so stop before either is visible.
  stop(run) {
    const [falls, begins] = [run.first(wall), run.first(syncToA(1))];
    return falls && begins && begins.index < falls.index ? begins : falls;
  },

  ask: ({ parameters }) => ({
    text: prose`The Master and A are partitioned for ${seconds(parameters['wall'])}, so the Master
      cannot tell whether A is alive. What will A do?`,
    choices: [
      { text: 'It stops.', because: 'It no longer hears from the Master.' },
      { text: 'It keeps working, and its results count.', because: 'No one has told it to stop.' },
      {
        text: 'It keeps working, but its results are rejected.',
        because: 'It no longer owns the jobs.',
      },
    ],
  }),

  tell(run) {
    const falls = run.first(wall);
    const order = run.first(syncToA(1));
    const measure = timeFrom(falls, order);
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
    const refused = run.first({ kind: 'step', node: 'A', enters: 'out', after: givenUp });
    const job = jobAfter(run);
    if (!job) {
      return {
        right: 0,
        decides: order,
        label: 'A is told to stop',
        shows: run.first(givenUp),
        happened: 'A had already stopped.',
        because: prose`The Master told all members to stop ${apart(order, falls)} before the
          partition.${run.variant === 'lease' ? '' : ' Otherwise A would have kept working.'}`,
        measure,
      };
    }
    const gaveUp = run.first(givenUp);
    const late = `The Master dropped A ${apart(gaveUp, job)} before A finished this job.`;
    return {
      right: refused ? 2 : 1,
      decides: job,
      shows: refused ?? job,
      measure,
      label: refused ? 'This result is rejected' : 'A keeps working',
      happened: refused ? 'A kept working, and its result was rejected.' : 'A kept working.',
      because: !gaveUp
        ? 'The Master heard from A again in time and did not drop it.'
        : refused
          ? `${late} The record shows that A is no longer a member.`
          : `${late} Another member also ran it, and both results were recorded.`,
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

function seconds(milliseconds = 0): string {
  return `${milliseconds / 1000} s`;
}

/** Finds the first job that A finishes after it is dropped and before the partition heals. */
function jobAfter(run: Played) {
  const isGivenUp = run.first(givenUp) !== null;
  const job = run.first({ ...done, after: isGivenUp ? givenUp : wall });
  const heals = run.first({ kind: 'heal' });
  return job && (!isGivenUp || (heals && job.index < heals.index)) ? job : null;
}
