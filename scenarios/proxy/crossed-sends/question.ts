/** Each has a question for the other: how many get an answer? */
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

const asks = { kind: 'send', type: 'question' } as const;

export const question: Question = {
  stop: asks,

  ask: () => ({
    text: prose`A has a question for B, and B has one for A, at about the same time. How many of the
      two will get an answer?`,
    choices: [
      { text: 'both', because: 'Each can answer what it was asked.' },
      { text: 'one', because: 'The first to ask is answered first.' },
      { text: 'none', because: 'Each wants its own answer first.' },
    ],
  }),

  tell(run) {
    const answered = ['A', 'B'].filter((node) => answerTo(run, node));
    const [first = null, second = null] = run.all(asks);
    const arrives = run.first({ kind: 'deliver', type: 'question', peer: first?.node ?? '' });
    const measure = timeFrom(arrives, second);
    const isNone = answered.length === 0;
    return {
      right: 2 - answered.length,
      happened: isNone ? 'None of them gets an answer.' : 'Both got their answers.',
      because: becauseOf(run.variant, {
        isNone,
        first: first?.node ?? '',
        second: second?.node ?? '',
        by: apart(arrives, second),
      }),
      decides: second,
      label: isNone ? 'Now both wait' : `${second?.node ?? ''} asks, too`,
      shows: isNone ? run.last({ kind: 'deliver' }) : run.last({ kind: 'end', why: 'ok' }),
      measure,
    };
  },

  often: (variant) =>
    variant === 'crossed'
      ? {
          ask: 'In how many of 100 runs do both wait for ever?',
          counts: [2],
          yes: 'waited for ever',
          no: 'both got an answer',
          by: {
            title: 'When the second asked, from the arrival of the first question',
            unit: 'ms',
          },
        }
      : null,
};

function answerTo(run: Played, node: string): boolean {
  const ends = run.all({ kind: 'end', node, why: 'ok' });
  return ends.some(({ type }) => type === 'send' || type === 'receive_by_id');
}

interface Asking {
  readonly isNone: boolean;
  readonly first: string;
  readonly second: string;
  readonly by: string;
}

function becauseOf(variant: string, { isNone, first, second, by }: Asking): string {
  if (variant === 'until-quiet') {
    return prose`Each read messages until none came, and one of them was its own answer. Then it
      waited for that answer, which had been read already.`;
  }
  if (variant === 'serve-one') {
    return prose`Each read only one message before it fetched its own answer, and that was the
      other’s question.`;
  }
  return isNone
    ? prose`${second} asked ${by} before ${first}’s question reached it. Now each waits for its own
        answer, and does not look at the other’s question.`
    : prose`${first}’s question reached ${second} ${by} before ${second} asked. So ${second}
        answered first, and then asked.`;
}
