/** Jobs that share a few connections, and need a second one to finish. */
import type { Played } from '../../../sim-core/run/played.ts';
import { prose, type Answer, type Question } from '../../vocabulary.ts';

const JOBS = 3;
const CONNECTION = { resource: 'a connection of A' };

export const question: Question = {
  // By now each job has its first connection.
  stop: { kind: 'begin', node: 'FlowDB', nth: JOBS },

  ask(run) {
    const connections = run.variant === 'one-more' ? 'four' : 'three';
    return {
      text: prose`Three jobs share ${connections} connections to the database. Each makes a table,
        and then writes a record of it: how many of them finish?`,
      choices: [
        { text: 'All three', because: 'There are enough connections.' },
        { text: 'One or two', because: 'The last ones find none free.' },
        { text: 'None', because: 'A record may need a second connection.' },
      ],
    };
  },

  tell(run) {
    const done = run.all({ kind: 'fact', type: 'releases', data: { resource: 'a thread of A' } });
    if (done.length < JOBS) return stuck(run, done.length);
    const isOwn = run.variant === 'its-own';
    return {
      right: 0,
      happened: 'All three finished.',
      because: isOwn
        ? 'Each wrote its record over the connection that it had. So it did not need a second one.'
        : prose`One connection was left over, and the jobs took turns with it. The colleague, who
          needs one too, came after a job had finished.`,
      decides: run.first({ kind: 'fact', type: 'releases', data: CONNECTION }),
      label: 'The first job is done',
      shows: done.at(-1) ?? null,
    };
  },

  often: (variant) =>
    variant === 'one-more'
      ? {
          ask: 'In how many of 100 runs does none of them finish?',
          counts: [2],
          yes: 'got stuck',
          no: 'finished all',
        }
      : null,
};

function stuck(run: Played, done: number): Answer {
  const colleague = run.first({ kind: 'begin', type: 'report' });
  const wants = run.first({ kind: 'fact', type: 'wants', data: CONNECTION });
  return {
    right: done === 0 ? 2 : 1,
    happened: done === 0 ? 'None of them finished.' : `Only ${String(done)} of them finished.`,
    because: colleague
      ? prose`Each job has one connection, and needs a second one for its record. A colleague had
        taken the one that was left, and waits for a job.`
      : prose`Each job has one connection, and needs a second one for its record. They wait for each
        other for ever, and the database has nothing to do.`,
    decides: colleague ?? wants,
    label: colleague ? 'A colleague takes the fourth one' : 'No connection is free',
    shows: run.last({ kind: 'fact', type: 'wants', data: CONNECTION }),
  };
}
