/** Five want one result: how much work is that? */
import { prose, type Question } from '../../vocabulary.ts';

/** How often the query may run: for all, for each process, for each user. */
const TIMES = [1, 2, 5];

const WHY: Readonly<Record<string, string>> = {
  'no-lock': prose`Each user found no table, so the query ran five times. All five got the same
    result: it was right, but it cost five times the work.`,
  rlock: prose`Users of the same process waited for its lock. But the other process has a lock of
    its own, and ran the query as well.`,
  'state-machine': prose`The first user’s process entered the query in a list that both can read.
    All others waited.`,
};

export const question: Question = {
  stop: { kind: 'begin' },

  ask: () => ({
    text: prose`Five users of two processes want the same result, which costs the database 5 s of
      work. How much work is it in all?`,
    choices: [
      { text: '5 s', because: 'One result will do for all.' },
      { text: '10 s', because: 'Each process needs it once.' },
      { text: '25 s', because: 'Five users, five times the work.' },
    ],
  }),

  tell(run) {
    const runs = run.all({ kind: 'fact', type: 'executed' });
    const seconds = 5 * runs.length;
    const again = run.first({ kind: 'begin', node: 'FlowDB', type: 'SELECT', nth: 2 });
    const waits = run.first({ kind: 'fact', type: 'awaits' });
    return {
      right: TIMES.indexOf(runs.length),
      happened: `It was ${String(seconds)} s of work.`,
      because: WHY[run.variant] ?? '',
      decides: again ?? waits,
      label: again ? 'The same query begins again' : 'waits for the result',
      shows: runs.at(-1) ?? null,
    };
  },
};
