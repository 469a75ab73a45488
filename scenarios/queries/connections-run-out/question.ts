/** Question: how many jobs finish if they share a few connections and each needs a second one? */
import type { RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Answer, type Question } from '../../vocabulary.ts';

const JOBS = 3;
const CONNECTION = { resource: 'a connection of A' };

export const question: Question = {
  // At this point each job holds its first connection.
  stop: { kind: 'begin', node: 'FlowDB', nth: JOBS },

  ask(run) {
    const connections = run.variant === 'one-more' ? 'four' : 'three';
    return {
      text: prose`Three jobs share ${connections} database connections. Each job creates a table and
        then writes a record of its work. How many jobs finish?`,
      choices: [
        { text: 'All three', because: 'There are enough connections.' },
        { text: 'One or two', because: 'The last jobs find no free connection.' },
        { text: 'None', because: 'A record may need a second connection.' },
      ],
    };
  },

  tell(run) {
    const done = run.all({ kind: 'fact', type: 'releases', data: { resource: 'a thread of A' } });
    if (done.length < JOBS) return explainDeadlock(run, done.length);
    const reusesConnection = run.variant === 'its-own';
    return {
      right: 0,
      happened: 'All three finished.',
      because: reusesConnection
        ? 'Each wrote its record over the connection that it held, so it needed no second one.'
        : prose`The jobs took turns using the spare connection. The colleague also needs one, but
          arrived after a job had finished.`,
      decides: run.first({ kind: 'fact', type: 'releases', data: CONNECTION }),
      label: 'The first job is done',
      shows: done.at(-1) ?? null,
    };
  },

  often: (variant) =>
    variant === 'one-more'
      ? {
          ask: 'In how many of 100 runs does no job finish?',
          counts: [2],
          yes: 'deadlocked',
          no: 'finished all jobs',
        }
      : null,
};

function explainDeadlock(run: RunHistory, done: number): Answer {
  const colleague = run.first({ kind: 'begin', type: 'report' });
  const wants = run.first({ kind: 'fact', type: 'wants', data: CONNECTION });
  return {
    right: done === 0 ? 2 : 1,
    happened: done === 0 ? 'None of them finished.' : `Only ${String(done)} of them finished.`,
    because: colleague
      ? prose`Each job holds one connection and needs a second for its record. A colleague has taken
        the spare one and is waiting for a job.`
      : prose`Each job holds one connection and needs a second for its record. They wait for each
        other forever while the database is idle.`,
    decides: colleague ?? wants,
    label: colleague ? 'A colleague takes the fourth connection' : 'No connection is free',
    shows: run.last({ kind: 'fact', type: 'wants', data: CONNECTION }),
  };
}
