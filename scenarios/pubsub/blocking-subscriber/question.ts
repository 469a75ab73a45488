/** When does a subscriber stop that is told to? */
import { apart, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

/** In microseconds. */
const AT_ONCE = 1_000;

export const question: Question = {
  // The last news before B is told.
  stop: (run) => {
    const told = run.first({ kind: 'begin', node: 'M' });
    const news = run.all({ kind: 'deliver', node: 'B', peer: 'P', type: 'news' });
    return news.findLast(({ index }) => index < (told?.index ?? Infinity)) ?? told;
  },

  ask: () => ({
    text: prose`B gets news from P, and waits for more. Later M, its monitor, tells it to stop. When
      will it stop?`,
    choices: [
      { text: 'at once', because: 'It has nothing else to do.' },
      { text: 'a moment later', because: 'It looks up now and then.' },
      { text: 'not before there is more news', because: 'While it waits, it does nothing else.' },
    ],
  }),

  tell(run) {
    const { told, stopped } = momentsOf(run);
    const after = (stopped?.at ?? Infinity) - (told?.at ?? 0);
    const looksUp = run.first({ kind: 'end', node: 'B', data: { error: 'EAGAIN' } }) !== null;
    const right = after <= AT_ONCE ? 0 : looksUp ? 1 : 2;
    return {
      right,
      happened: happenedIn(right, told, stopped),
      because: BECAUSE[run.variant] ?? '',
      decides: told,
      label: 'B is told to stop',
      shows: stopped,
    };
  },
  next: {
    ask: 'Why did M take B for dead before that?',
    answer: 'B was alive, but it sends its heartbeats in the same loop in which it waits for news.',
  },
};

const BECAUSE: Readonly<Record<string, string>> = {
  'main-loop': 'B waits for news in its main loop, and looks at nothing else until some has come.',
  thread: 'Its main thread heard M, but has to wait for the other one, which is waiting for news.',
  term: 'It ended the context of its sockets. With that, the waiting for news ended, too.',
  poll: 'It never waits for news for more than 50 ms, and then sees what else there is.',
};

function happenedIn(right: number, told: TraceEvent | null, stopped: TraceEvent | null): string {
  if (!stopped) return 'B did not stop: no more news came.';
  return right === 0 ? 'B stopped at once.' : `B stopped after ${apart(told, stopped)}.`;
}

function momentsOf(run: Played) {
  return {
    told: run.first({ kind: 'deliver', node: 'B', peer: 'M', type: 'stop' }),
    stopped: run.first({ kind: 'send', node: 'B', type: 'stopped' }),
  };
}
