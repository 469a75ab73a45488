/** Question: which number does a subscriber receive first? */
import {
  formatGap,
  beforeOrAfter,
  getField,
  timeFrom,
  pickEarlier,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

/** Longest time to connect and subscribe, which takes three messages. */
const SUBSCRIBE_MS = 30;
/** Longest time from a refusal at P until B connects again. */
const RETRY_MS = 210;

export const question: Question = {
  stop: (run) =>
    pickEarlier(
      run.first({ kind: 'deliver', node: 'P', type: 'zmtp.subscribe' }),
      run.first({ kind: 'begin', type: 'publish' }),
    ),

  ask: (run) => ({
    text: describeTiming(run),
    choices: [
      { text: 'B receives all ten numbers', because: 'B starts listening in time.' },
      {
        text: 'B misses the first numbers, and receives the rest',
        because: 'It takes B a while to connect.',
      },
      {
        text: 'B receives no numbers at all',
        because: 'A late subscriber gets nothing.',
        whyNot: prose`P is still publishing when even the latest subscription arrives, so B gets
          the last numbers.`,
      },
      {
        text: 'B receives *1*, but misses a later number',
        because: 'A publisher does not guarantee delivery.',
        whyNot: 'Once P has the subscription, it sends B every number over a reliable connection.',
      },
    ],
  }),
  order: [2, 1, 3, 0],
  sampled,

  tell(run) {
    const { one, knows, first } = findKeyEvents(run);
    const number = getField(first, 'value');
    const delay = formatGap(one, knows);
    const isLate = number !== '1';
    return {
      right: number === '' ? 2 : isLate ? 1 : 0,
      happened:
        number === ''
          ? 'B received no numbers at all.'
          : `The first number that B received was *${number}*.`,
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
        .find((end) => !getField(end, 'value').startsWith('hello')) ?? null,
  };
}

function describeTiming({ variant, parameters }: RunHistory): string {
  const wait = variant === 'sleep' ? `sleeps for ${parameters['sleep'] ?? 0} ms` : 'waits';
  // B either starts after P and then subscribes, or is refused just before P starts and retries.
  const latest = Math.max((parameters['start'] ?? 0) + SUBSCRIBE_MS, RETRY_MS + SUBSCRIBE_MS);
  return prose`P starts, ${wait}, and then publishes *1* to *10*, one every 30 ms. B’s subscription
    reaches P at a random time, at most ${String(latest)} ms after P’s start.`;
}
