/** Question: what do the writer and a client on another machine read? */
import { formatGap, getField, timeFrom } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { adopts } from '../patterns.ts';

export const question: Question = {
  stop: { kind: 'deliver', node: 'rank0', type: 'kvs.relaycommit' },

  ask: () => ({
    text: prose`Client A is replacing *old* with *new*. Once the write is acknowledged, clients A
      and B both read the key, each on its own machine. What will they read?`,
    choices: [
      { text: 'both *new*', because: 'The ack means that the write is done.' },
      { text: 'A *new*, B *old*', because: 'B’s machine may not have the change yet.' },
      { text: 'both *old*', because: 'A change takes time to reach any machine.' },
    ],
  }),

  tell(run) {
    const [a, b] = ['A', 'B'].map((node) => run.first({ kind: 'end', node, type: 'lookup' }));
    const values = [a, b].map((end) => getField(end ?? null, 'value'));
    const arrives = run.first(adopts('rank2', 1));
    const request = run.first({ kind: 'deliver', node: 'rank2', peer: 'B' });
    const gap = formatGap(arrives, request);
    const isOld = values[1] === 'old';
    const isEarly = (timeFrom(arrives, request) ?? 0) < 0;
    return {
      right: values[0] === 'old' ? 2 : isOld ? 1 : 0,
      happened: isOld ? 'A read *new*, and B read *old*.' : 'Both read *new*.',
      because: isOld
        ? prose`B asked ${gap} before the change reached its machine. The ack only meant that the
          change had reached A’s machine.`
        : isEarly
          ? prose`B was ${gap} early, but knew which version to read.`
          : prose`The change had reached B’s machine ${gap} before B asked.`,
      decides: isOld || isEarly ? request : arrives,
      label: isOld || isEarly ? `B is ${gap} early` : `arrives ${gap} before B asks`,
      shows: b ?? null,
      measure: timeFrom(arrives, request),
    };
  },

  often: (variant) =>
    variant === 'plain-get'
      ? {
          ask: 'In how many of 100 runs does B read *old*?',
          counts: [1],
          yes: 'read *old*',
          no: 'read *new*',
          by: {
            title: 'B’s request, relative to the arrival of the change at its machine',
            unit: 'ms',
          },
        }
      : null,
  next: {
    ask: 'Which single message must be delayed so that B reads *new*?',
    answer:
      'A’s notification to B. If it arrives 10 ms later, B asks after the change has arrived.',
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
