/** Question: how many of two processes that call each other get a reply. */
import { formatGap, timeFrom, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const requestSent = { kind: 'send', type: 'question' } as const;

export const question: Question = {
  // Stops while the first request is the only message in flight.
  stop(run) {
    const second = run.first({ ...requestSent, nth: 2 });
    const arrives = run.first({ kind: 'deliver', type: 'question' });
    return second && arrives && second.index < arrives.index ? second : arrives;
  },

  ask: ({ parameters }) => ({
    text: prose`A and B each send the other one request, at a random time within the same
      ${String(parameters['spread'])} ms. A message takes 1 to 10 ms.`,
    choices: [
      { text: 'Both get a reply', because: 'Each serves the other’s request.' },
      {
        text: 'Exactly one gets a reply',
        because: 'The first to send is served first.',
        whyNot: prose`A process that replies sends its own request after that reply, so the other
          is free to serve it.`,
      },
      {
        text: 'Neither gets a reply',
        because: 'Each wants its own reply first.',
        violates: 'waits-for-ever',
      },
    ],
  }),
  sampled,

  tell(run) {
    const answered = ['A', 'B'].filter((node) => hasReply(run, node));
    const [first = null, second = null] = run.all(requestSent);
    const arrives = run.first({ kind: 'deliver', type: 'question', peer: first?.node ?? '' });
    const measure = timeFrom(arrives, second);
    const isNone = answered.length === 0;
    return {
      right: 2 - answered.length,
      happened: isNone ? 'Neither process got a reply.' : 'Both processes got their replies.',
      because: explainOutcome(run.variant, {
        isNone,
        first: first?.node ?? '',
        second: second?.node ?? '',
        by: formatGap(arrives, second),
      }),
      decides: second,
      label: isNone ? 'Now both wait' : `${second?.node ?? ''} also sends`,
      shows: isNone ? run.last({ kind: 'deliver' }) : run.last({ kind: 'end', why: 'ok' }),
      measure,
    };
  },

  often: (variant) =>
    variant === 'crossed'
      ? {
          ask: 'In how many of 100 runs do both wait forever?',
          counts: [2],
          yes: 'waited forever',
          no: 'both got a reply',
          by: {
            title: 'Second request, relative to the arrival of the first',
            unit: 'ms',
          },
        }
      : null,
};

function hasReply(run: RunHistory, node: string): boolean {
  const ends = run.all({ kind: 'end', node, why: 'ok' });
  return ends.some(({ type }) => type === 'send' || type === 'receive_by_id');
}

interface RequestTiming {
  readonly isNone: boolean;
  readonly first: string;
  readonly second: string;
  readonly by: string;
}

function explainOutcome(variant: string, { isNone, first, second, by }: RequestTiming): string {
  if (variant === 'until-quiet') {
    return prose`Each read messages until no more arrived, including its own reply. It then waited
      for that reply, which it had already consumed.`;
  }
  if (variant === 'serve-one') {
    return prose`Each read only one message, the other’s request, before fetching its own reply.`;
  }
  return isNone
    ? prose`${second} sent its request ${by} before ${first}’s request arrived. Each now waits for
      its own reply and ignores the other’s request.`
    : prose`${first}’s request reached ${second} ${by} before ${second} sent its own. So ${second}
      replied first, and then sent its request.`;
}
