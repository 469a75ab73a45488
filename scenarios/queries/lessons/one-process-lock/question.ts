/** Question: what happens when a second user wants the same result? */
import { timeFrom, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';
import sampled from './outcomes.json' with { type: 'json' };

const EXECUTED = { kind: 'fact', type: 'executed' } as const;

/** Explanations by variant, for runs in which the second user asked before the result existed. */
const WHY: Readonly<Record<string, string>> = {
  'no-lock': 'Nothing showed that the query was already running.',
  rlock: prose`That user’s thread waited for the lock, checked again and found the table.`,
  'no-second-look': prose`That user’s thread waited for the lock, but did not check for the table
    again.`,
  'two-processes': 'That user’s process has its own lock, which was free.',
  'state-machine': prose`But Redis, which both processes can read, said that the query was
    executing.`,
};

export const question: Question = {
  stop: { kind: 'begin', node: 'FlowDB' },

  ask: () => ({
    text: prose`One user’s query is starting and takes 2 to 3 s. At any moment in the next 4 s, a
      second user requests the same query.`,
    choices: [
      { text: 'The query runs only once', because: 'The result is cached.' },
      {
        text: 'The query runs twice, and the runs overlap',
        because: 'Neither user knows about the other.',
        whyNot: 'The second user cannot start the query while the first user holds the lock.',
        violates: 'paid-twice',
      },
      {
        text: 'The query runs twice, one run after the other',
        because: 'The second user can miss a result that is finished.',
        whyNot: 'The second user checks for the table only after the first has committed it.',
        violates: 'paid-twice',
      },
      {
        text: 'The second user reads a half-written table',
        because: 'The table grows while the query runs.',
        whyNot: 'The table is invisible to other users until it is complete and committed.',
      },
    ],
  }),
  order: [3, 0, 1, 2],
  sampled,
  // The second user asks between the end of the query and the commit of its table.
  rareSeeds: [1283, 2030],

  tell(run) {
    const { there, look } = findKeyEvents(run);
    const again = run.first({ ...EXECUTED, nth: 2 });
    const second = run.first({ kind: 'begin', node: 'FlowDB', type: 'SELECT', nth: 2 });
    const isInTime = (timeFrom(there, look) ?? -1) > 0;
    const isAtOnce = (second?.index ?? 0) < (run.first(EXECUTED)?.index ?? 0);
    const gap = formatLongGap(there, look);
    return {
      right: !again ? 0 : isAtOnce ? 1 : 2,
      happened: again
        ? `The query ran twice, ${isAtOnce ? 'at the same time' : 'one run after the other'}.`
        : 'The query ran once, for both users.',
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
