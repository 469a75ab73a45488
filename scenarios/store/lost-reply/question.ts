/** A asked for the car, and hears nothing. Whose is it, and does A know? */
import { beforeOrAfter, saidIn, type Played } from '../../../sim-core/run/played.ts';
import type { EventKind } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { arrival } from '../arrivals.ts';

const HAPPENED = [
  'A has the car, and knows it.',
  'A has the car, and thinks that it is B’s.',
  'B has the car, and A knows it.',
  'B has the car, and A thinks that it has it.',
];

const ENDS_A_WAY: readonly EventKind[] = ['deliver', 'lose', 'linkDown'];

export const question: Question = {
  // The first call is on its way, and may be lost.
  stop: (run) => run.events.find(({ kind }) => ENDS_A_WAY.includes(kind)) ?? null,

  ask: () => ({
    text: prose`A and B both want the \`car\`, and A’s connection breaks now and then. How will it
      end for A?`,
    choices: [
      { text: 'It has the car, and knows it.', because: 'In the end there is an answer.' },
      { text: 'It has the car, and thinks that it is B’s.', because: 'It asks again: taken!' },
      { text: 'B has the car, and A knows it.', because: 'The store tells the one that is late.' },
      { text: 'B has the car, and A thinks that it has it.', because: 'No answer is no refusal.' },
    ],
  }),

  tell(run) {
    const last = run.last({ kind: 'fact', type: 'committed' });
    const isItsOwn = saidIn(last, 'value') === 'roadster';
    const thought = run.all({ kind: 'fact', node: 'A' }).at(-1) ?? null;
    const thinksSo = thought?.type === 'believes';
    const right = isItsOwn ? (thinksSo ? 0 : 1) : thinksSo ? 3 : 2;
    const lost = run.first({ kind: 'lose' });
    const isReplaced = right === 3;
    return {
      right,
      happened: HAPPENED[right] ?? '',
      because: whyIn(run, right),
      decides: isReplaced ? last : (lost ?? arrival(run, right === 2 ? 'B' : 'A')),
      label: isReplaced
        ? 'B replaces it'
        : lost
          ? `${lost.type === 'reply' ? 'the answer' : 'the call'} is lost`
          : `${right === 2 ? 'B' : 'A'} is first`,
      shows: isReplaced ? last : thought,
    };
  },

  often: {
    ask: 'In how many of 100 runs is A wrong about whose car it is?',
    counts: [1, 3],
    yes: 'left A wrong about the car',
    no: 'left A right about the car',
  },
  next: {
    ask: 'Whose claim is broken?',
    answer: 'A’s own: that the car is B’s. The store never said anything untrue.',
  },
};

function whyIn(run: Played, right: number): string {
  const lost = run.first({ kind: 'lose' });
  const isAnswer = lost?.type === 'reply';
  const again = run.variant === 'token-and-get' ? 'looked' : 'asked again';
  switch (right) {
    case 0:
      if (!lost) return 'Its call was carried out, and the answer reached it.';
      return isAnswer
        ? `Only the answer was lost. A ${again}, and now it knows.`
        : `Its call was lost on the way. A ${again}, and the car was still free for it.`;
    case 1:
      return 'Only the answer was lost. A asked again, and was refused because of its own `put`.';
    case 2:
      return lost && !isAnswer
        ? 'A’s call was lost on the way, and B’s came before A asked again.'
        : `B’s call came ${beforeOrAfter(arrival(run, 'B'), arrival(run, 'A'))} A’s.`;
    default:
      return 'A was told ok. Then B’s `update` replaced its roadster, and A was not told.';
  }
}
