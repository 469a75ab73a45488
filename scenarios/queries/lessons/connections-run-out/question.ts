/** Question: how many jobs finish if they share a few connections and each needs a second one? */
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Answer, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const JOBS = 3;
const COLLEAGUE = ' At a random time, a colleague takes a connection and holds it until Q1 ends.';
const CONNECTION = { resource: 'a connection of A' };

export const question: Question = {
  // At this point each job holds its first connection.
  stop: { kind: 'begin', node: 'FlowDB', nth: JOBS },

  ask(run) {
    const colleague = run.variant === 'one-more' ? COLLEAGUE : '';
    return {
      text: `Jobs Q1, Q2 and Q3 each hold a connection and are building their tables.${colleague}`,
      choices: [
        { text: 'All three jobs finish', because: 'There are enough connections.' },
        {
          text: 'Only one or two jobs finish',
          because: 'The last jobs find no free connection.',
          whyNot: prose`A job that finishes frees its connection, which the other jobs can then use
            in turn.`,
        },
        {
          text: 'No job finishes',
          because: 'Each waits for another’s connection.',
          violates: 'deadlock',
        },
      ],
    };
  },
  order: [2, 1, 0],
  sampled,

  tell(run) {
    const done = run.all({ kind: 'fact', type: 'releases', data: { resource: 'a thread of A' } });
    if (done.length < JOBS) return explainDeadlock(run, done.length);
    const reusesConnection = run.variant === 'its-own';
    return {
      right: 0,
      happened: 'All three jobs finished.',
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
    happened: done === 0 ? 'No job finished.' : `Only ${String(done)} of the jobs finished.`,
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
