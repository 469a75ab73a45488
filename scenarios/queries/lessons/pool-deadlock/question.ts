/** Question: when does a query run if the queries that need it may hold every thread? */
import { count } from '../../../../sim-core/base/text/format.ts';
import { getField, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Answer, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const THREAD = { resource: 'a thread of A' };

export const question: Question = {
  stop: { kind: 'deliver', node: 'Redis', after: { kind: 'begin', type: 'store' } },

  ask(run) {
    const isMore = run.variant === 'one-more-thread';
    const threads = (run.parameters['threads'] ?? 0) + (isMore ? 1 : 0);
    const names = isMore ? 'Q1, Q2 and Q3' : 'Q1 and Q2';
    return {
      text: prose`The pool has ${count(threads, 'thread')}. Queries ${names} need the result of
        query D, and look for it a while after they get a thread. Different users submit these
        queries and D, at random times.`,
      choices: [
        {
          text: 'D gets a thread before any other query ends',
          because: 'The others have to wait for D.',
        },
        {
          text: 'D gets a thread only after another query ends',
          because: 'A query that ends frees its thread.',
        },
        {
          text: 'D never gets a thread',
          because: 'The others hold every thread.',
          violates: 'deadlock',
        },
      ],
    };
  },
  sampled,

  tell(run) {
    const begins = run.first({ kind: 'fact', type: 'holds', data: { ...THREAD, by: 'D' } });
    if (!begins) return explainDeadlock(run);
    const free = run.first({ kind: 'fact', type: 'releases', data: THREAD });
    const isLate = free !== null && free.index < begins.index;
    const by = getField(free, 'by');
    return {
      right: isLate ? 1 : 0,
      happened: isLate ? `D ran when ${by} was done.` : 'D ran before the others were done.',
      because: isLate
        ? prose`${by} needed D before D was submitted, so ${by} computed D itself. When ${by}
          finished, D ran again on the freed thread.`
        : run.variant === 'dependencies-first'
          ? prose`Here a query submits its dependencies first, so D was ahead of the others in the
            queue.`
          : 'D was submitted before the others had taken every thread, so it got one.',
      decides: isLate ? free : begins,
      label: isLate ? `${by} is done, and D gets its thread` : 'D gets a thread',
      shows: begins,
    };
  },

  often: {
    ask: 'In how many of 100 runs does D never run?',
    counts: [2],
    yes: 'deadlocked',
    no: 'ran D',
  },
};

function explainDeadlock(run: RunHistory): Answer {
  return {
    right: 2,
    happened: 'D never ran, and the others never finished.',
    because: prose`When D was submitted, queries that need D held every thread. They keep their
      threads while they wait for D, and D waits for a thread.`,
    decides: run.first({ kind: 'fact', type: 'wants', data: { ...THREAD, by: 'D' } }),
    label: 'No thread is left for D',
    shows: run.last({ kind: 'fact', type: 'awaits' }),
  };
}
