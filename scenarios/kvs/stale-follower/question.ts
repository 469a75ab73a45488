/** What will A read, and what B, on another machine? */
import { apart, saidIn, timeFrom } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { adopts } from '../moments.ts';

export const question: Question = {
  stop: { kind: 'deliver', node: 'rank0', type: 'kvs.relaycommit' },

  ask: () => ({
    text: prose`A is storing *new* in place of *old*. Once it has been told ok, both A and B read
      it, each on its own machine. What will they find?`,
    choices: [
      { text: 'both *new*', because: '“Ok” means that it is done.' },
      { text: 'A *new*, B *old*', because: 'B’s machine may not know yet.' },
      { text: 'both *old*', because: 'A change takes its time everywhere.' },
    ],
  }),

  tell(run) {
    const [a, b] = ['A', 'B'].map((node) => run.first({ kind: 'end', node, type: 'lookup' }));
    const found = [a, b].map((end) => saidIn(end ?? null, 'value'));
    const arrives = run.first(adopts('rank2', 1));
    const asked = run.first({ kind: 'deliver', node: 'rank2', peer: 'B' });
    const by = apart(arrives, asked);
    const isOld = found[1] === 'old';
    const isEarly = (timeFrom(arrives, asked) ?? 0) < 0;
    return {
      right: found[0] === 'old' ? 2 : isOld ? 1 : 0,
      happened: isOld ? 'A found *new*, and B found *old*.' : 'Both found *new*.',
      because: isOld
        ? prose`B asked ${by} before the change reached its machine. “Ok” had meant that it had
            reached A’s.`
        : isEarly
          ? prose`B was ${by} early, but knew which version to look for.`
          : prose`The change had reached B’s machine ${by} before B asked.`,
      decides: isOld || isEarly ? asked : arrives,
      label: isOld || isEarly ? `B is ${by} early` : `B’s machine knows, by ${by}`,
      shows: b ?? null,
      measure: timeFrom(arrives, asked),
    };
  },

  often: (variant) =>
    variant === 'plain-get'
      ? {
          ask: 'In how many of 100 runs does B find *old*?',
          counts: [1],
          yes: 'found *old*',
          no: 'found *new*',
          by: { title: 'When B asked, from the moment when its machine knew', unit: 'ms' },
        }
      : null,
  next: {
    ask: 'Which one message would have to come later, so that B finds *new*?',
    answer: 'A’s word to B. If it comes 10 ms later, B asks after the change has arrived.',
    change: {
      do: 'delay',
      by: 10_000,
      from: 'A',
      to: 'B',
      type: 'updated',
      n: 0,
      copy: 0,
    },
  },
};
