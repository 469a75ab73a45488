/** Question: which number does a subscriber receive first? */
import {
  formatGap,
  beforeOrAfter,
  getField,
  timeFrom,
  type RunHistory,
} from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';

export const question: Question = {
  stop: (run) => run.first({ kind: 'timerFired', type: 'start' }) ?? run.first({ kind: 'begin' }),

  ask: ({ parameters }) => ({
    text: prose`Subscribers A and B and publisher P will start within
      ${String(parameters['start'] || 1)} ms. Soon afterwards, P starts publishing 1, 2, 3 and so
      on. Which number will B receive first?`,
    choices: [
      { text: '1', because: 'B wants them all, and starts listening in time.' },
      { text: 'a later one', because: 'It takes B a moment to connect.' },
      { text: 'none', because: 'A late subscriber may get nothing.' },
    ],
  }),

  tell(run) {
    const { one, knows, first } = findKeyEvents(run);
    const number = getField(first, 'value');
    const delay = formatGap(one, knows);
    const isLate = number !== '1';
    return {
      right: number === '' ? 2 : isLate ? 1 : 0,
      happened:
        number === '' ? 'B received no numbers at all.' : `B received number ${number} first.`,
      because: isLate
        ? prose`B’s subscription reached P ${delay} after P had published number 1. P keeps nothing
          for late subscribers.`
        : (IN_TIME[run.variant] ??
          `By chance, B’s subscription reached P ${beforeOrAfter(knows, one)} P published ` +
            'number 1.'),
      decides: knows,
      label: isLate ? `B subscribes ${delay} too late` : 'B’s subscription arrives',
      shows: first,
      measure: timeFrom(one, knows),
    };
  },

  often: (variant) =>
    variant === 'sleep' || variant === 'requests'
      ? {
          ask: 'In how many of 100 runs does B miss number 1?',
          counts: [1, 2],
          yes: 'missed number 1',
          no: 'received all the numbers',
          by: {
            title: 'Arrival of B’s subscription, relative to the publication of number 1',
            unit: 'ms',
          },
        }
      : null,
};

const IN_TIME: Readonly<Record<string, string>> = {
  hello: 'P published hello until B replied. Only a subscriber can receive a hello.',
  subscriptions: 'P counted its subscribers, and waited until B was among them.',
};

/**
 * Finds the publication of number 1, the arrival of B's subscription at P, and the first number
 * that B received.
 */
function findKeyEvents(run: RunHistory) {
  return {
    one: run.first({ kind: 'begin', node: 'P', type: 'publish', data: { value: 1 } }),
    knows: run.first({ kind: 'deliver', node: 'P', peer: 'B', type: 'zmtp.subscribe' }),
    // A “hello” may precede the numbers.
    first:
      run
        .all({ kind: 'end', node: 'B', type: 'receive', why: 'ok' })
        .find((end) => getField(end, 'value') !== 'hello') ?? null,
  };
}
