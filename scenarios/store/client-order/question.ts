/** Three prices in a row: is the last one that was sent the one that stays? */
import { ms } from '../../../sim-core/base/time.ts';
import { apart, saidIn, timeFrom } from '../../../sim-core/run/played.ts';
import { drop, type Question } from '../../vocabulary.ts';
import { arrivals } from '../arrivals.ts';

const WHY_IN_ORDER: Readonly<Record<string, string>> = {
  'one-connection': 'A did not wait for answers, but on one connection messages keep their order.',
  sequential:
    'A waited for each answer before it sent the next price: none could overtake another.',
};

export const question: Question = {
  // With two clients the last price may be the other one’s.
  variants: ['pipelined', 'one-connection', 'sequential'],
  stop: { kind: 'begin', node: 'A', type: 'update', nth: 2 },

  ask: () => ({
    text: 'A sets the price to 501, then to 502, then to 503. Which price will it find afterwards?',
    choices: [
      { text: '*503*', because: 'It was sent last.' },
      { text: '*502*', because: 'One message may overtake another.' },
      { text: '*501*', because: 'The first one to come stays.' },
    ],
  }),

  tell(run) {
    const writes = arrivals(run, 'A', 'update');
    const newest = writes.find((write) => saidIn(write, 'content') === '503') ?? null;
    const last = writes.at(-1) ?? null;
    const older = writes.filter((write) => write !== newest).at(-1) ?? null;
    const look = run.last({ kind: 'end', type: 'get' });
    const found = saidIn(look, 'value');
    const by = apart(older, newest);
    const isNewest = found === '503';
    return {
      right: ['503', '502', '501'].indexOf(found),
      happened: `A found *${found}*${isNewest ? ', its last price' : ''}.`,
      because: isNewest
        ? (WHY_IN_ORDER[run.variant] ??
          `503 reached the server last, by ${by}. A did not wait, so that was luck.`)
        : `*${found}* reached the server ${by} after 503, and replaced it. All three were told ok.`,
      decides: last,
      label: `${found} comes last`,
      shows: look,
      measure: timeFrom(older, newest),
    };
  },

  often: {
    ask: 'In how many of 100 runs does A find an old price?',
    counts: [1, 2],
    yes: 'found an old price',
    no: 'found 503',
    by: { title: 'When 503 reached the server, from the later of the other two', unit: 'ms' },
  },
  next: {
    ask: 'Which one message, moved, would make it 503?',
    answer: '503 itself, 10 ms later. Then it is the last to arrive.',
    change: { ...drop('A', 'server', 'update'), n: 2, do: 'delay', by: ms(10) },
  },
};
