/** Question: what does a client see first when it watches a key that it has just written? */
import { formatGap, getField, timeFrom } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { believes } from '../patterns.ts';

const WATCH = 'kvs-watch.lookup';

export const question: Question = {
  stop: { kind: 'deliver', node: 'rank0', type: 'kvs.commit' },

  ask: () => ({
    text: prose`Client A is raising a limit from 10 to 20. Once the write is acknowledged, A starts
      watching the limit on the same machine. What will A receive first?`,
    choices: [
      { text: '20', because: 'A has just written that.' },
      { text: '10', because: 'Some modules on that machine may not have the change yet.' },
      { text: 'nothing, until the next change', because: 'A watch reports changes.' },
    ],
  }),

  tell(run) {
    const request = run.first({ kind: 'deliver', node: 'rank0', peer: 'A', type: WATCH });
    const rootArrives = run.first({ kind: 'timerFired', node: 'rank0', type: 'behind' });
    const firstValue = run.first({
      ...believes('A'),
      after: { kind: 'send', node: 'A', type: WATCH },
    });
    const value = getField(firstValue, 'value');
    const gap = formatGap(rootArrives, request);
    const isEarly = (timeFrom(rootArrives, request) ?? 0) < 0;
    return {
      right: ['20', '10', ''].indexOf(value),
      happened: value === '' ? 'A received nothing.' : `A received ${value}.`,
      because:
        value === '10'
          ? prose`Two services share this machine. \`kvs\` had committed the 20, but \`kvs-watch\`
            learned of it ${gap} after A’s request.`
          : isEarly
            ? prose`\`kvs-watch\` learned of the 20 only ${gap} later. But it does not rely on its
              own copy, and asks \`kvs\` for the current value.`
            : prose`\`kvs-watch\` learned of the 20 ${gap} before A’s request.`,
      decides: rootArrives,
      label: 'kvs-watch learns of the 20',
      shows: isEarly ? rootArrives : firstValue,
      measure: timeFrom(rootArrives, request),
    };
  },

  often: (variant) =>
    variant === 'separate'
      ? {
          ask: 'In how many of 100 runs does A receive 10?',
          counts: [1],
          yes: 'returned 10',
          no: 'returned 20',
          by: {
            title: 'A’s request, relative to the arrival of the change at `kvs-watch`',
            unit: 'ms',
          },
        }
      : null,
  next: {
    ask: 'Which guarantee is violated if A receives 10?',
    answer: 'The store’s guarantee that a client reads its own writes.',
  },
};
