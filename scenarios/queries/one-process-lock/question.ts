/** Question: what happens when a second user wants the same result? */
import { timeFrom, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';

const EXECUTED = { kind: 'fact', type: 'executed' } as const;

/** Explanations by variant, for runs in which the second user asked before the result existed. */
const WHY: Readonly<Record<string, string>> = {
  'no-lock': 'Nothing showed that the query was already running.',
  rlock: prose`That user’s thread waited for the lock, checked again and found the table.`,
  'no-second-look': prose`That user’s thread waited for the lock, but did not check for the table
    again.`,
  'two-processes': 'That user’s process has its own lock, which was free.',
  'state-machine': prose`But the registry, which both processes can read, said that the query was
    executing.`,
};

export const question: Question = {
  stop: { kind: 'begin', node: 'FlowDB' },

  ask: () => ({
    text: prose`A user requests a query that takes 2 to 3 s. Soon afterwards, another user requests
      the same query. What happens?`,
    choices: [
      { text: 'It runs once, for both', because: 'Why do the same work twice?' },
      { text: 'It runs twice, at the same time', because: 'Neither user knows about the other.' },
      { text: 'It runs twice, one after the other', because: 'The second user has to wait.' },
    ],
  }),

  tell(run) {
    const { there, look } = findKeyEvents(run);
    const again = run.first({ ...EXECUTED, nth: 2 });
    const second = run.first({ kind: 'begin', node: 'FlowDB', type: 'SELECT', nth: 2 });
    const isInTime = (timeFrom(there, look) ?? -1) > 0;
    const isAtOnce = (second?.index ?? 0) < (run.first(EXECUTED)?.index ?? 0);
    const gap = formatLongGap(there, look);
    return {
      right: !again ? 0 : isAtOnce ? 1 : 2,
      happened: again ? 'The database did the same work twice.' : 'The query ran once, for both.',
      because: isInTime
        ? `The table was created ${gap} before the second user checked for it.`
        : `The second user asked ${gap} before the table existed. ${WHY[run.variant] ?? ''}`,
      decides: look,
      label: `${gap} ${isInTime ? 'after' : 'before'} the table exists`,
      shows: again ?? run.last({ kind: 'end', type: 'get' }),
      measure: timeFrom(there, look),
    };
  },

  often: {
    ask: 'In how many of 100 runs does the query run twice?',
    counts: [1, 2],
    yes: 'ran twice',
    no: 'ran once',
    by: { title: 'Time of the second request, relative to the table’s creation', unit: 'ms' },
  },
};

/** Finds the events at which the first user's table appears and the second user asks. */
function findKeyEvents(run: RunHistory) {
  return {
    there: run.first({ kind: 'fact', type: 'releases', data: { resource: 'table Q' } }),
    look: run.first({ kind: 'begin', part: 'colleague' }),
  };
}
