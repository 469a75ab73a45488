/** Question: how long does a crashed process's query stay marked as executing? */
import { getField } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';

const CRASH = { kind: 'crash', node: 'A' } as const;
const STATE = { kind: 'fact', type: 'committed', data: { key: 'Q-state' } } as const;

export const question: Question = {
  stop: (run) => run.events[(run.first(CRASH)?.index ?? -2) + 1] ?? null,

  ask: () => ({
    text: prose`A has just crashed while executing query Q, and will restart soon. How long will
      Redis keep saying that Q is executing?`,
    choices: [
      { text: 'Until FlowDB notices the crash', because: 'A’s database connection is broken.' },
      { text: 'Until A restarts', because: 'A cleans up at startup.' },
      { text: 'Until a timeout', because: 'Stale entries expire.' },
      { text: 'Forever', because: 'Only A would change it.' },
    ],
  }),

  tell(run) {
    const changes = run.first({ ...STATE, after: CRASH });
    if (!changes) {
      return {
        right: 3,
        happened: 'Redis will say forever that Q is executing.',
        because: prose`Only A would have changed the state, on finishing Q. But A restarted with no
          memory of Q, and now waits for Q itself.`,
        decides: run.first({ kind: 'restart', node: 'A' }),
        label: 'A restarts and has forgotten Q',
        shows: null,
      };
    }
    const after = formatLongGap(run.first(CRASH), changes);
    const isExpired = getField(changes, 'value') === '';
    return {
      right: isExpired ? 2 : 1,
      happened: `Redis showed Q as executing for another ${after}.`,
      because: isExpired
        ? prose`The entry expires unless A keeps renewing it. A crashed process cannot renew it, so
          another process may now run Q.`
        : prose`At startup, A resets all executing queries. But B was running one of them, and that
          query will be computed twice.`,
      decides: changes,
      label: isExpired ? 'The entry for Q expires' : 'A resets Q and all other queries',
      shows: changes,
    };
  },
};
