/** Question: what do the writer and a client on another machine read? */
import { formatGap, getField, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { adopts } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: { kind: 'deliver', node: 'rank0', type: 'kvs.relaycommit' },

  ask: () => ({
    text: prose`A replaces *old* with *new*. After the ack, A sends B a direct message and reads
      the key. B reads the key when it gets that message.`,
    choices: [
      { text: 'Both read *new*', because: 'The ack means that the write is done.' },
      {
        text: 'A reads *new*, and B reads *old*',
        because: 'B’s replica does not have the write yet.',
      },
      {
        text: 'Both read *old*',
        because: 'A write takes time to reach any replica.',
        whyNot: 'rank1 acks only once its own copy has the write, and A reads from that copy.',
        violates: 'read-your-writes',
      },
      {
        text: 'A reads *old*, and B reads *new*',
        because: 'Either replica can be the slower one.',
        whyNot: 'However slow rank1 is, A’s ack waits for it, so A always reads its own write.',
        violates: 'read-your-writes',
      },
    ],
  }),
  order: [0, 3, 1, 2],
  sampled,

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
      happened: isOld ? 'A read *new*, and B read *old*.' : 'A and B both read *new*.',
      because: isOld
        ? prose`B asked ${gap} before the change reached its replica. The ack only meant that the
          change had reached A’s replica.`
        : isEarly
          ? prose`B was ${gap} early, but knew which version to read.`
          : prose`The change had reached B’s replica ${gap} before B asked.`,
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
            title: 'B’s request, relative to the arrival of the change at its replica',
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
