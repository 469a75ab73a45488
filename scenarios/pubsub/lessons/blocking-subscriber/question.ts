/** Question: how soon does a subscriber stop after it is asked to? */
import { formatGap, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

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
    text: prose`B is about to receive a message from P, and will then wait for the next one.
      During that wait, M asks B to stop. When will B stop?`,
    choices: [
      { text: 'As soon as M’s request arrives', because: 'B has nothing else to do.' },
      { text: 'A little later, even if P stays silent', because: 'B checks from time to time.' },
      { text: 'Only if P publishes again', because: 'While B waits, it does nothing else.' },
    ],
  }),
  order: [0, 2, 1],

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
