/** Question: five users want the same result. How much work does the database do? */
import { pickEarlier } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

/** Possible numbers of executions: once in total, once per process or once per user. */
const TIMES = [1, 2, 5];

const WHY: Readonly<Record<string, string>> = {
  'no-lock': prose`No user found a cached result, so the query ran five times. All five got the same
    correct result, at five times the cost.`,
  rlock: prose`Users of the same process waited for its lock. But the other process has its own lock
    and also ran the query.`,
  'state-machine': prose`The first user’s process recorded the query in a registry that both
    processes can read. All other users waited.`,
};

export const question: Question = {
  // Before a second user either runs the query or waits for it.
  stop: (run) =>
    pickEarlier(
      run.first({ kind: 'begin', type: 'get', nth: 2 }),
      run.first({ kind: 'fact', type: 'awaits' }),
    ),

  ask: () => ({
    text: prose`The cache is empty, all five users ask within 3 s, and computing Q takes 5 s. How
      much work does FlowDB do in total?`,
    choices: [
      { text: '5 s', because: 'One result serves everyone.' },
      { text: '10 s', because: 'Each process needs it once.' },
      { text: '25 s', because: 'Each user needs it once.' },
    ],
  }),
  order: [2, 1, 0],

  tell(run) {
    const runs = run.all({ kind: 'fact', type: 'executed' });
    const seconds = 5 * runs.length;
    const again = run.first({ kind: 'begin', node: 'FlowDB', type: 'SELECT', nth: 2 });
    const waits = run.first({ kind: 'fact', type: 'awaits' });
    return {
      right: TIMES.indexOf(runs.length),
      happened: `The database did ${String(seconds)} s of work.`,
      because: WHY[run.variant] ?? '',
      decides: again ?? waits,
      label: again ? 'The same query starts again' : 'waits for the result',
      shows: runs.at(-1) ?? null,
    };
  },
};
