/** Question: what does a client see first when it watches a key that it has just written? */
import { formatGap, getField, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { believes } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

const WATCH = 'kvs-watch.lookup';

export const question: Question = {
  stop: { kind: 'deliver', node: 'rank0', type: 'kvs.commit' },

  ask: () => ({
    text: prose`A raises a limit from *10* to *20* and gets an ack. After a random pause, A starts
      to watch the limit. No one writes it again.`,
    choices: [
      { text: 'A receives *20* straight away', because: 'A has just written that.' },
      {
        text: 'A receives *10*, and then *20*',
        because: 'One module does not have the write yet.',
      },
      {
        text: 'A receives nothing at all',
        because: 'A watch reports only changes.',
        whyNot: 'A watch always starts by returning a value, whether or not the key changes.',
      },
      {
        text: 'A receives *10*, and never *20*',
        because: 'The write came before the watch.',
        whyNot: '`kvs-watch` does hear of the commit, and then reports it as a change.',
      },
    ],
  }),
  order: [0, 1, 3, 2],
  sampled,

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
      happened:
        value === '' ? 'A received nothing.' : `The first value that A received was *${value}*.`,
      because:
        value === '10'
          ? prose`The two modules were out of step. \`kvs\` had committed the 20, but \`kvs-watch\`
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
