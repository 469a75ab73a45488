/** Question: how soon does a subscriber stop after it is asked to? */
import { formatGap, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

/** Longest delay that counts as stopping at once, in microseconds. */
const AT_ONCE = 1_000;

export const question: Question = {
  // Pauses at the last message that B receives before the stop request.
  stop: (run) => {
    const stopRequest = run.first({ kind: 'begin', node: 'M' });
    const news = run.all({ kind: 'deliver', node: 'B', peer: 'P', type: 'news' });
    return news.findLast(({ index }) => index < (stopRequest?.index ?? Infinity)) ?? stopRequest;
  },

  ask: () => ({
    text: prose`Subscriber B receives messages from publisher P, and waits for more. Later the
      monitor, M, asks B to stop. When will B stop?`,
    choices: [
      { text: 'at once', because: 'It has nothing else to do.' },
      { text: 'a moment later', because: 'It checks from time to time.' },
      {
        text: 'not until another message arrives',
        because: 'While it waits, it does nothing else.',
      },
    ],
  }),

  tell(run) {
    const { told: stopRequest, stopped } = findKeyEvents(run);
    const after = (stopped?.at ?? Infinity) - (stopRequest?.at ?? 0);
    const isPolling = run.first({ kind: 'end', node: 'B', data: { error: 'EAGAIN' } }) !== null;
    const right = after <= AT_ONCE ? 0 : isPolling ? 1 : 2;
    return {
      right,
      happened: describeOutcome(right, stopRequest, stopped),
      because: BECAUSE[run.variant] ?? '',
      decides: stopRequest,
      label: 'B is asked to stop',
      shows: stopped,
    };
  },
  next: {
    ask: 'Why did M declare B dead earlier?',
    answer: 'B was alive, but it sends its heartbeats from the same loop that waits for messages.',
  },
};

const BECAUSE: Readonly<Record<string, string>> = {
  'main-loop': 'B waits for messages in its main loop, and checks nothing else until one arrives.',
  thread:
    'B’s main thread received M’s request, but has to wait for the other thread, which is ' +
    'blocked in a receive.',
  term: 'B terminated the context of its sockets, which also ended the blocked receive.',
  poll: 'B waits for a message for at most 50 ms, and then checks for other work.',
};

function describeOutcome(
  right: number,
  stopRequest: TraceEvent | null,
  stopped: TraceEvent | null,
): string {
  if (!stopped) return 'B did not stop, because no more messages arrived.';
  return right === 0 ? 'B stopped at once.' : `B stopped after ${formatGap(stopRequest, stopped)}.`;
}

function findKeyEvents(run: RunHistory) {
  return {
    told: run.first({ kind: 'deliver', node: 'B', peer: 'M', type: 'stop' }),
    stopped: run.first({ kind: 'send', node: 'B', type: 'stopped' }),
  };
}
