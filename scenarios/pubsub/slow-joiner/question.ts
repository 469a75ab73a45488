/** Which number does a subscriber get first? */
import {
  apart,
  beforeOrAfter,
  saidIn,
  timeFrom,
  type Played,
} from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

export const question: Question = {
  stop: (run) => run.first({ kind: 'timerFired', type: 'start' }) ?? run.first({ kind: 'begin' }),

  ask: ({ parameters }) => ({
    text: prose`A, B and P will start within ${String(parameters['start'] || 1)} ms. Soon after
      that, P begins to publish: 1, 2, 3 and so on. Which number will B get first?`,
    choices: [
      { text: '1', because: 'B wants them all, and begins to listen in time.' },
      { text: 'a later one', because: 'It takes B a moment to connect.' },
      { text: 'none', because: 'A latecomer may be left out.' },
    ],
  }),

  tell(run) {
    const { one, knows, first } = momentsOf(run);
    const number = saidIn(first, 'value');
    const by = apart(one, knows);
    const isLate = number !== '1';
    return {
      right: number === '' ? 2 : isLate ? 1 : 0,
      happened: number === '' ? 'B got no number at all.' : `B got number ${number} first.`,
      because: isLate
        ? prose`P heard of B ${by} after it had published number 1. It keeps nothing for those
          that come later.`
        : (IN_TIME[run.variant] ??
          `P had heard of B ${beforeOrAfter(knows, one)} it published number 1. That was luck.`),
      decides: knows,
      label: isLate ? `P hears of B, ${by} late` : 'P hears of B',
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
          no: 'got all the numbers',
          by: {
            title: 'When P heard of B, from the moment when it published number 1',
            unit: 'ms',
          },
        }
      : null,
};

const IN_TIME: Readonly<Record<string, string>> = {
  hello: 'P had said hello until B answered. Only a subscriber can hear that.',
  subscriptions: 'P had counted its subscribers, and waited until B was among them.',
};

/** Number 1, when P heard that B listens, and the first number that B got. */
function momentsOf(run: Played) {
  return {
    one: run.first({ kind: 'begin', node: 'P', type: 'publish', data: { value: 1 } }),
    knows: run.first({ kind: 'deliver', node: 'P', peer: 'B', type: 'zmtp.subscribe' }),
    // Before the numbers there may be a “hello”.
    first:
      run
        .all({ kind: 'end', node: 'B', type: 'receive', why: 'ok' })
        .find((end) => saidIn(end, 'value') !== 'hello') ?? null,
  };
}
