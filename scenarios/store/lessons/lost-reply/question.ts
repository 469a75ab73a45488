/** Question: A asks for the car and gets no reply. Who owns it, and does A know? */
import {
  beforeOrAfter,
  getField,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import type { EventKind } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { firstArrival } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

const HAPPENED = [
  'A got the car and knew it.',
  'A got the car, but concluded that B had it.',
  'B got the car, and A knew it.',
  'B got the car, but A believed that the car was its own.',
];

const DELIVERY_OUTCOMES: readonly EventKind[] = ['deliver', 'lose', 'linkDown'];

const NEVER_REJECTED = 'An `update` is never rejected, so A never concludes that B has the car.';

export const question: Question = {
  // Stops while the first request is in flight and may still be lost.
  stop: (run) => run.events.find(({ kind }) => DELIVERY_OUTCOMES.includes(kind)) ?? null,

  ask: ({ variant }) => ({
    text: prose`A and B both want the car. In the end it belongs to the client whose value is
      stored, and A has drawn its own conclusion from the replies.`,
    choices: [
      { text: 'A has the car, and knows it', because: 'A reply arrives eventually.' },
      {
        text: 'A has the car, but thinks that B has it',
        because: 'A retries and hears that the car is taken.',
        whyNot:
          variant === 'retry-update'
            ? NEVER_REJECTED
            : 'A reads the key after a timeout, and recognises its own value.',
      },
      {
        text: 'B has the car, and A knows it',
        because: 'The store rejects whichever client is late.',
        whyNot: NEVER_REJECTED,
      },
      {
        text: 'B has the car, but A thinks that A has it',
        because: 'A takes a missing reply for success.',
        whyNot: prose`A claims the car only if its own \`put\` created the key, and B’s \`put\`
          cannot overwrite that.`,
      },
    ],
  }),
  sampled,

  tell(run) {
    const last = run.last({ kind: 'fact', type: 'committed' });
    const isOwnedByA = getField(last, 'value') === 'roadster';
    const conclusion = run.all({ kind: 'fact', node: 'A' }).at(-1) ?? null;
    const believesItOwns = conclusion?.type === 'believes';
    const right = isOwnedByA ? (believesItOwns ? 0 : 1) : believesItOwns ? 3 : 2;
    const lost = run.first({ kind: 'lose' });
    const isReplaced = right === 3;
    return {
      right,
      happened: HAPPENED[right] ?? '',
      because: explainOutcome(run, right),
      decides: isReplaced ? last : (lost ?? firstArrival(run, right === 2 ? 'B' : 'A')),
      label: isReplaced
        ? 'B overwrites it'
        : lost
          ? `${lost.type === 'reply' ? 'the reply' : 'the request'} is lost`
          : `${right === 2 ? 'B' : 'A'} is first`,
      shows: isReplaced ? last : conclusion,
    };
  },

  often: {
    ask: 'In how many of 100 runs is A wrong about who owns the car?',
    counts: [1, 3],
    yes: 'left A wrong about the car',
    no: 'left A right about the car',
  },
  next: {
    ask: 'Who turns out to be wrong?',
    answer: 'A, which concluded that the car is B’s. Every reply from the store was correct.',
  },
};

function explainOutcome(run: RunHistory, right: number): string {
  const lost = run.first({ kind: 'lose' });
  const isReply = lost?.type === 'reply';
  const reaction = run.variant === 'token-and-get' ? 'read the entry' : 'retried';
  switch (right) {
    case 0:
      if (!lost) return 'A’s call was executed, and the reply arrived.';
      return isReply
        ? `Only the reply was lost. A ${reaction} and learned the outcome.`
        : `A’s request was lost. A ${reaction}, and the car was still free.`;
    case 1:
      return 'Only the reply was lost. A retried and was rejected because of its own `put`.';
    case 2:
      return lost && !isReply
        ? 'A’s request was lost, and B’s arrived before A retried.'
        : `B’s request arrived ${beforeOrAfter(firstArrival(run, 'B'), firstArrival(run, 'A'))} ` +
            'A’s.';
    default:
      return 'A got ok. Then B’s `update` overwrote the roadster, and A was not notified.';
  }
}
