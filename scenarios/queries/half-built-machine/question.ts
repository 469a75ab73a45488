/** Question: does a new query run if two processes race to write its entry non-atomically? */
import type { RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Answer, type Question } from '../../vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';

export const question: Question = {
  stop: { kind: 'begin' },

  ask: () => ({
    text: prose`A and B encounter the same new query. Registering the query takes a dozen commands,
      and either process may do that. Will the query run?`,
    choices: [
      { text: 'Yes, one registers it and the other finds it', because: 'They share the registry.' },
      {
        text: 'Yes, and both register it',
        because: 'They write the same data, so it does no harm.',
      },
      { text: 'No, never', because: 'One may find a half-written entry.' },
    ],
  }),

  tell(run) {
    const ran = run.first({ kind: 'fact', type: 'executed' });
    if (!ran) return explainNeverRun(run);
    const writes = ['A', 'B'].flatMap(
      (node) => run.first({ kind: 'send', node, type: 'HSET' }) ?? [],
    );
    const [firstWrite, secondWrite] = writes;
    return {
      right: secondWrite ? 1 : 0,
      happened: secondWrite ? 'The query ran, and both had registered it.' : 'The query ran.',
      because: secondWrite
        ? prose`Both checked before the registry had anything for the query. So both wrote the whole
          entry, and it was complete when B needed it.`
        : prose`${firstWrite?.node ?? ''} registered it, and everything that the other process
          needed was written in time. A few milliseconds earlier, the entry might have been
          incomplete.`,
      decides: secondWrite ?? firstWrite ?? null,
      label: secondWrite ? 'Both write the entry' : `${firstWrite?.node ?? ''} writes the entry`,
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

/**
 * Explains a run in which B finds a state and sends an event that is not in the transition table
 * yet.
 */
function explainNeverRun(run: RunHistory): Answer {
  const events = ['queue', 'execute'].map((script) => ({
    script,
    sent: run.first({ kind: 'deliver', node: 'Redis', type: 'EVAL', data: { script } }),
    there: run.first({ kind: 'fact', type: 'committed', data: { key: `Q-state:${script}` } }),
  }));
  const rejected = events.find(({ sent, there }) => {
    return sent !== null && (there === null || sent.index < there.index);
  });
  const { script = '', sent = null, there = null } = rejected ?? {};
  return {
    right: 2,
    happened: 'The query was accepted but will never run.',
    because: there
      ? prose`B found an entry and sent the event \`${script}\`. But A wrote that transition
        ${formatLongGap(sent, there)} later, so the event was rejected.`
      : prose`B found an entry and sent the event \`${script}\`. But A had crashed before writing
        that transition, so the event was rejected.`,
    decides: sent,
    label: `${script} is rejected`,
    shows: sent,
  };
}
