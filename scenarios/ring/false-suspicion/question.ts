/** A member that the Master does not hear: what does it do with its jobs? */
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { syncToA } from '../four-members.ts';

const wall = { kind: 'partition' } as const;
const done = { kind: 'fact', node: 'A', type: 'executed' } as const;
const givenUp = { kind: 'fact', type: 'noticed', data: { value: 'A' } } as const;

export const question: Question = {
  // Whether A was told to stop before that decides: neither may be seen yet.
  stop(run) {
    const [falls, begins] = [run.first(wall), run.first(syncToA(1))];
    return falls && begins && begins.index < falls.index ? begins : falls;
  },

  ask: ({ parameters }) => ({
    text: prose`The network between the Master and A fails for ${seconds(parameters['wall'])}, so
      the Master cannot tell whether A is alive. What will A do?`,
    choices: [
      { text: 'It stops.', because: 'It no longer hears the Master.' },
      { text: 'It works on, and its results count.', because: 'No one has told it to stop.' },
      {
        text: 'It works on, but its results are refused.',
        because: 'The jobs are not its own now.',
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
        label: 'A stops by itself',
        shows: stopsItself,
        happened: 'A stopped by itself.',
        because: prose`It has a lease, and stops when it has not known for 600 ms whether the Master
          hears it.`,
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
        happened: 'A had stopped already.',
        because: prose`The Master had told all to stop ${apart(order, falls)} before the network
          failed.${run.variant === 'lease' ? '' : ' Otherwise A would have worked on.'}`,
        measure,
      };
    }
    const gaveUp = run.first(givenUp);
    const late = `The Master had given A up ${apart(gaveUp, job)} before A finished this job.`;
    return {
      right: refused ? 2 : 1,
      decides: job,
      shows: refused ?? job,
      measure,
      label: refused ? 'This result is refused' : 'A works on',
      happened: refused ? 'A worked on, and its result was refused.' : 'A worked on.',
      because: !gaveUp
        ? 'The Master heard from A again before it gave A up.'
        : refused
          ? `${late} The record knows that A is no longer a member.`
          : `${late} Others did it, too, and both results were recorded.`,
    };
  },

  often: (variant) =>
    variant === 'lease'
      ? null
      : {
          ask: 'In how many of 100 runs does A work on when it was given up?',
          counts: [1, 2],
          yes: 'worked on',
          no: 'had stopped already',
          by: { title: 'When the Master told A to stop, from the failure', unit: 'ms' },
        },
};

function seconds(milliseconds = 0): string {
  return `${milliseconds / 1000} s`;
}

/** The first job that A finishes when it was given up, and before it hears the Master again. */
function jobAfter(run: Played) {
  const isGivenUp = run.first(givenUp) !== null;
  const job = run.first({ ...done, after: isGivenUp ? givenUp : wall });
  const heals = run.first({ kind: 'heal' });
  return job && (!isGivenUp || (heals && job.index < heals.index)) ? job : null;
}
