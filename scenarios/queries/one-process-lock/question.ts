/** What becomes of the second user who wants the same result? */
import { timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { longApart } from '../long-apart.ts';

const EXECUTED = { kind: 'fact', type: 'executed' } as const;

/** Where the second user asked before there was a result. */
const WHY: Readonly<Record<string, string>> = {
  'no-lock': 'Nothing said that the query was already running.',
  rlock: prose`Its thread waited for the lock, looked for the table again, and there it was.`,
  'no-second-look': prose`Its thread waited for the lock, but did not look for the table again after
    that.`,
  'two-processes': 'Its process has a lock of its own, and that one was free.',
  'state-machine': prose`But the list, which both processes can read, said that the query was being
    executed.`,
};

export const question: Question = {
  stop: { kind: 'begin', node: 'FlowDB' },

  ask: () => ({
    text: prose`A user asks for a query that takes 2 to 3 s, and soon after that, another user asks
      for the same one. What happens?`,
    choices: [
      { text: 'It runs once, for both', because: 'Why do the same work twice?' },
      { text: 'It runs twice, at the same time', because: 'The two know nothing of each other.' },
      { text: 'It runs twice, one after the other', because: 'The second user has to wait.' },
    ],
  }),

  tell(run) {
    const { there, look } = momentsIn(run);
    const again = run.first({ ...EXECUTED, nth: 2 });
    const second = run.first({ kind: 'begin', node: 'FlowDB', type: 'SELECT', nth: 2 });
    const isInTime = (timeFrom(there, look) ?? -1) > 0;
    const isAtOnce = (second?.index ?? 0) < (run.first(EXECUTED)?.index ?? 0);
    const by = longApart(there, look);
    return {
      right: !again ? 0 : isAtOnce ? 1 : 2,
      happened: again ? 'The database did the same work twice.' : 'The query ran once, for both.',
      because: isInTime
        ? `The table was there ${by} before the second user looked for it.`
        : `The second user asked ${by} before the table was there. ${WHY[run.variant] ?? ''}`,
      decides: look,
      label: `${by} ${isInTime ? 'after' : 'before'} the table is there`,
      shows: again ?? run.last({ kind: 'end', type: 'get' }),
      measure: timeFrom(there, look),
    };
  },

  often: {
    ask: 'In how many of 100 runs does the query run twice?',
    counts: [1, 2],
    yes: 'ran twice',
    no: 'ran once',
    by: { title: 'When the second user asked, from when the table was there', unit: 'ms' },
  },
};

/** When the first user’s table was there, and when the second one asked. */
function momentsIn(run: Played) {
  return {
    there: run.first({ kind: 'fact', type: 'releases', data: { resource: 'table Q' } }),
    look: run.first({ kind: 'begin', part: 'colleague' }),
  };
}
