/** How long does the list say that a dead process is at work? */
import { saidIn } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { longApart } from '../long-apart.ts';

const DIES = { kind: 'crash', node: 'A' } as const;
const STATE = { kind: 'fact', type: 'committed', data: { key: 'Q-state' } } as const;

export const question: Question = {
  stop: (run) => run.events[(run.first(DIES)?.index ?? -2) + 1] ?? null,

  ask: () => ({
    text: prose`The list says that A is executing Q, but A has just died. How long will the list say
      so?`,
    choices: [
      { text: 'Until the database misses A', because: 'A’s connection is broken.' },
      { text: 'Until A is back', because: 'It tidies up when it starts.' },
      { text: 'Until A’s time is up', because: 'An entry may expire.' },
      { text: 'For ever', because: 'Only A would change it.' },
    ],
  }),

  tell(run) {
    const changes = run.first({ ...STATE, after: DIES });
    if (!changes) {
      return {
        right: 3,
        happened: 'It will say so for ever.',
        because: prose`Only A would have changed it, when Q was done. But A came back without any
          memory of Q, and now waits for Q itself.`,
        decides: run.first({ kind: 'restart', node: 'A' }),
        label: 'A is back, and has forgotten Q',
        shows: null,
      };
    }
    const after = longApart(run.first(DIES), changes);
    const isExpired = saidIn(changes, 'value') === '';
    return {
      right: isExpired ? 2 : 1,
      happened: `It said so for another ${after}.`,
      because: isExpired
        ? prose`The entry expires unless A renews it again and again. A dead process does not, so
          another one may run Q now.`
        : prose`When A starts, it resets all queries that are being executed. But B was working on
          one of them, and that will be done twice.`,
      decides: changes,
      label: isExpired ? 'The entry for Q expires' : 'A resets Q, and all others',
      shows: changes,
    };
  },
};
