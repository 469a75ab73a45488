/** Question: the number of workers that three updates come from. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { getMessages } from '../trace-helpers.ts';
import sampled from './outcomes.json' with { type: 'json' };

const update = { kind: 'deliver', node: 'master', type: 'update' } as const;

/** This worker takes a third as long as the others. */
const FAST = 'worker_1';

export const question: Question = {
  stop: update,

  ask: () => ({
    text: prose`All three workers start at about the same time, and no update is lost. Consider the
      first batch of updates that the master acts on.`,
    choices: [
      { text: 'The batch comes from all three workers', because: 'Three workers, three updates.' },
      {
        text: 'The batch comes from exactly two workers',
        because: 'One of them is faster.',
        violates: 'fired-without-everyone',
      },
      {
        text: 'The batch comes from a single worker',
        because: 'One of them is much faster.',
        violates: 'fired-without-everyone',
      },
      {
        text: 'The master never gets a full batch',
        because: 'It cannot tell the senders apart.',
        whyNot: prose`The master does not need to tell the senders apart: any three updates make a
          batch.`,
      },
    ],
  }),
  order: [3, 2, 1, 0],
  sampled,

  tell(run) {
    const acts = run.first({ kind: 'begin', node: 'master', type: 'on_update' });
    const sources = getMessages(acts).map(({ source }) => source);
    const different = [...new Set(sources)].sort();
    const others = run.all(update).find(({ peer }) => peer !== FAST) ?? null;
    const measure = timeFrom(others, run.first({ ...update, peer: FAST, nth: 3 }));
    if (!acts) {
      const last = run.last(update);
      return {
        right: 3,
        measure,
        decides: last,
        label: 'the third reply',
        shows: null,
        happened: 'The master never acts.',
        because: prose`A reply to a broadcast names only the sender’s type, \`worker\`. So the
          master counts all three as one sender.`,
      };
    }
    const early = run.all(update).filter(({ index }) => index < acts.index);
    return {
      right: 3 - different.length,
      happened: `The three updates are from ${formatList(different)}.`,
      because:
        different.length === 3
          ? 'Each worker had sent its first update by then.'
          : prose`worker_1 is three times as fast as the others. The master counts messages and
            ignores who sent them.`,
      decides: early.at(-1) ?? null,
      label: `the third, from ${early.at(-1)?.peer ?? ''}`,
      shows: acts,
      measure,
    };
  },

  often: (variant) =>
    variant === 'count'
      ? {
          ask: 'In how many of 100 runs are all three from one worker?',
          counts: [2],
          yes: 'acted on three updates from one worker',
          no: 'also had updates from others',
          by: { title: 'worker_1’s third update, relative to another worker’s first', unit: 'ms' },
        }
      : null,
};
