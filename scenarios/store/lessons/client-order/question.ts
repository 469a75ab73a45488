/** Question: after three writes in a row, does the entry hold the last one sent? */
import { ms } from '../../../../sim-core/base/time.ts';
import { formatGap, getField, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { drop, prose, type Question } from '../../../shared/vocabulary.ts';
import { arrivals } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

const WHY_IN_ORDER: Readonly<Record<string, string>> = {
  'one-connection': 'A did not wait for replies, but messages on one connection stay in order.',
  sequential:
    'A waited for each reply before sending the next price, so no write could overtake another.',
};

export const question: Question = {
  // Omits the variant with two clients, where the last price may be the other client's.
  variants: ['pipelined', 'one-connection', 'sequential'],
  // Any later, the diagram could show that 501 arrives first.
  stop: { kind: 'send', node: 'A', type: 'update' },

  ask: () => ({
    text: prose`A writes *501*, *502* and *503* in quick succession. When all three writes have
      been acknowledged, A reads the key.`,
    choices: [
      { text: 'A reads *503*', because: 'It was sent last.' },
      {
        text: 'A reads *502*',
        because: 'The last write overtakes the one before it.',
        violates: 'overtaken',
      },
      { text: 'A reads *501*', because: 'The first write is the slowest.', violates: 'overtaken' },
    ],
  }),
  order: [2, 1, 0],
  sampled,

  tell(run) {
    const writes = arrivals(run, 'A', 'update');
    const newest = writes.find((write) => getField(write, 'content') === '503') ?? null;
    const last = writes.at(-1) ?? null;
    const older = writes.findLast((write) => getField(write, 'content') !== '503') ?? null;
    const read = run.last({ kind: 'end', type: 'get' });
    const found = getField(read, 'value');
    const by = formatGap(older, newest);
    const isNewest = found === '503';
    return {
      right: ['503', '502', '501'].indexOf(found),
      happened: `A read *${found}*${isNewest ? ', its last price' : ''}.`,
      because: isNewest
        ? (WHY_IN_ORDER[run.variant] ??
          `503 reached the server last, by ${by}. A did not wait for replies, so this order ` +
            'was not guaranteed.')
        : `*${found}* reached the server ${by} after 503 and overwrote it. All three writes ` +
          'succeeded.',
      decides: last,
      label: `${found} arrives last`,
      shows: read,
      measure: timeFrom(older, newest),
    };
  },

  often: {
    ask: 'In how many of 100 runs does A read an old price?',
    counts: [1, 2],
    yes: 'read an old price',
    no: 'read 503',
    by: { title: 'Arrival of 503, relative to the later of the other two writes', unit: 'ms' },
  },
  next: {
    ask: 'Which single message could you delay so that A reads 503?',
    answer: 'The write of 503, by 10 ms. It then arrives last.',
    change: { ...drop('A', 'server', 'update'), n: 2, do: 'delay', by: ms(10) },
  },
};
