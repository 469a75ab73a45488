/** Question: does a new query run if two processes race to write its entry non-atomically? */
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Answer, type Question } from '../../../shared/vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: { kind: 'deliver', type: 'reply' },

  ask(run) {
    const when = run.variant === 'builder-dies' ? 'later' : 'up to 20 ms before or after that';
    return {
      text: prose`A looks up the new query Q, and B submits Q ${when}. B tries only once to start Q,
        and Redis rejects the attempt if a rule that it needs is missing.`,
      choices: [
        {
          text: 'One process writes the entry, and Q runs',
          because: 'The second process finds the entry.',
        },
        {
          text: 'Both processes write the entry, and Q runs',
          because: 'They write the same data, so it does no harm.',
        },
        {
          text: 'Q is submitted but never runs',
          because: 'B finds a half-written entry.',
          violates: 'accepted-and-never-run',
        },
      ],
    };
  },
  order: [2, 0, 1],
  sampled,

  tell(run) {
    const ran = run.first({ kind: 'fact', type: 'executed' });
    if (!ran) return explainNeverRun(run);
    const writes = ['A', 'B'].flatMap(
      (node) => run.first({ kind: 'send', node, type: 'HSET' }) ?? [],
    );
    const [firstWrite, secondWrite] = writes;
    return {
      right: secondWrite ? 1 : 0,
      happened: secondWrite
        ? 'Both processes wrote the entry, and Q ran.'
        : 'One process wrote the entry, and Q ran.',
      because: secondWrite
        ? prose`Both checked before Redis had anything for the query. So both wrote the whole
          entry, and it was complete when B needed it.`
        : prose`${firstWrite?.node ?? ''} wrote it, and everything that the other process needed
          was written in time. A few milliseconds earlier, the entry might have been incomplete.`,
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
      ? prose`B found an entry and asked Redis to \`${script}\` Q. But A wrote the rule for that
        ${formatLongGap(sent, there)} later, so Redis refused.`
      : prose`B found an entry and asked Redis to \`${script}\` Q. But A had crashed before
        writing the rule for that, so Redis refused.`,
    decides: sent,
    label: `${script} is rejected`,
    shows: sent,
  };
}
