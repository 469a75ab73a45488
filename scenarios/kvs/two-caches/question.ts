/** What is a client told that has just changed what it begins to watch? */
import { apart, saidIn, timeFrom } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { believes } from '../moments.ts';

const WATCH = 'kvs-watch.lookup';

export const question: Question = {
  stop: { kind: 'deliver', node: 'rank0', type: 'kvs.commit' },

  ask: () => ({
    text: prose`A is raising the limit from 10 to 20. Once it has been told ok, it begins to watch
      the limit, on the same machine. What will it be told first?`,
    choices: [
      { text: '20', because: 'A has just written that.' },
      { text: '10', because: 'Not every part of that machine may know yet.' },
      { text: 'nothing, until the next change', because: 'A watch is about changes.' },
    ],
  }),

  tell(run) {
    const asked = run.first({ kind: 'deliver', node: 'rank0', peer: 'A', type: WATCH });
    const hears = run.first({ kind: 'timerFired', node: 'rank0', type: 'behind' });
    const told = run.first({ ...believes('A'), after: { kind: 'send', node: 'A', type: WATCH } });
    const value = saidIn(told, 'value');
    const by = apart(hears, asked);
    const isEarly = (timeFrom(hears, asked) ?? 0) < 0;
    return {
      right: ['20', '10', ''].indexOf(value),
      happened: value === '' ? 'A was told nothing.' : `A was told ${value}.`,
      because:
        value === '10'
          ? prose`Two services share this machine. \`kvs\` had taken the 20, and \`kvs-watch\` heard
              of it ${by} after A had asked.`
          : isEarly
            ? prose`\`kvs-watch\` heard of the 20 only ${by} later. But it does not rely on that: it
                asks \`kvs\` what there is.`
            : prose`\`kvs-watch\` had known the 20 for ${by} when A asked.`,
      decides: hears,
      label: 'kvs-watch hears of the 20',
      shows: isEarly ? hears : told,
      measure: timeFrom(hears, asked),
    };
  },

  often: (variant) =>
    variant === 'separate'
      ? {
          ask: 'In how many of 100 runs is A told 10?',
          counts: [1],
          yes: 'told A 10',
          no: 'told A 20',
          by: { title: 'When A asked, from the moment when `kvs-watch` knew', unit: 'ms' },
        }
      : null,
  next: {
    ask: 'Whose promise is broken if A is told 10?',
    answer: 'The store’s: a client that has written something finds it there.',
  },
};
