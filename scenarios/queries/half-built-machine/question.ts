/** Two processes and a new query, whose entry is not written in one go. */
import type { Played } from '../../../sim-core/run/played.ts';
import { prose, type Answer, type Question } from '../../vocabulary.ts';
import { longApart } from '../long-apart.ts';

export const question: Question = {
  stop: { kind: 'begin' },

  ask: () => ({
    text: prose`A and B come across the same new query. To enter it in the list takes a dozen
      commands, and either of them may do that: will the query run?`,
    choices: [
      { text: 'Yes, one enters it, and the other one finds it', because: 'They share the list.' },
      { text: 'Yes, and both enter it', because: 'They write the same, so it does no harm.' },
      { text: 'No, never', because: 'One may find an entry that is half written.' },
    ],
  }),

  tell(run) {
    const ran = run.first({ kind: 'fact', type: 'executed' });
    if (!ran) return stuck(run);
    const writes = ['A', 'B'].flatMap(
      (node) => run.first({ kind: 'send', node, type: 'HSET' }) ?? [],
    );
    const [one, other] = writes;
    return {
      right: other ? 1 : 0,
      happened: other ? 'The query ran, and both had entered it.' : 'The query ran.',
      because: other
        ? prose`Each of them looked before there was anything in the list. So both wrote the whole
          entry, and all of it was there when B needed it.`
        : prose`${one?.node ?? ''} entered it, and the other one came when there was all that it
          needed. A few milliseconds earlier there might have been only half of it.`,
      decides: other ?? one ?? null,
      label: other ? 'Both write the entry' : `${one?.node ?? ''} writes the entry`,
      shows: ran,
    };
  },

  often: {
    ask: 'In how many of 100 runs does the query never run?',
    counts: [2],
    yes: 'never ran it',
    no: 'ran it',
  },
};

/** B finds a state and sends its events, of which one is not in the table yet. */
function stuck(run: Played): Answer {
  const events = ['queue', 'execute'].map((script) => ({
    script,
    sent: run.first({ kind: 'deliver', node: 'Redis', type: 'EVAL', data: { script } }),
    there: run.first({ kind: 'fact', type: 'committed', data: { key: `Q-state:${script}` } }),
  }));
  const refused = events.find(({ sent, there }) => {
    return sent !== null && (there === null || sent.index < there.index);
  });
  const { script = '', sent = null, there = null } = refused ?? {};
  return {
    right: 2,
    happened: 'The query was accepted, and will never run.',
    because: there
      ? prose`B found that there was an entry, and sent the event \`${script}\`. But A wrote that
        event into the list ${longApart(sent, there)} later, so it was refused.`
      : prose`B found that there was an entry, and sent the event \`${script}\`. But A had died
        before it could write that event into the list, so it was refused.`,
    decides: sent,
    label: `${script} is refused`,
    shows: sent,
  };
}
