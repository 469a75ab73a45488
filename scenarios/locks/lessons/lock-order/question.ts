/** Question: do both threads finish if they acquire two locks in opposite order? */
import { formatGap, timeFrom, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Answer, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const TURNS = 5;

const CLOSEST = {
  title: 'One thread’s first lock, relative to the other’s request for its second',
  unit: 'ms',
} as const;

export const question: Question = {
  stop: (run) => {
    const first = run.first({ kind: 'begin' })?.part;
    return run.first({ kind: 'begin', part: first === 'A' ? 'B' : 'A' });
  },

  ask: () => ({
    text: 'A and B each make five transfers, at random times.',
    choices: [
      { text: 'Both threads finish', because: 'The locks make them take turns.' },
      {
        text: 'One finishes, and the other waits forever',
        because: 'The faster one gets both locks.',
        whyNot: 'A thread that finishes has released both locks, so nothing can block the other.',
      },
      {
        text: 'Neither thread finishes',
        because: 'Each holds the lock that the other needs.',
        violates: 'deadlock',
      },
    ],
  }),
  sampled,

  tell(run) {
    const isDone = ['A', 'B'].every((part) => {
      return run.all({ kind: 'end', part, why: 'ok' }).length === TURNS;
    });
    const { takes = null, asks = null } = findClosestCall(run);
    const measure = timeFrom(asks, takes);
    if (isDone) return { ...explainSuccess(run), measure };
    return {
      right: 2,
      happened: 'Neither thread finished: each waits for the other.',
      because: prose`${takes?.part ?? ''} took its first lock ${formatShortGap(takes, asks)} before
        ${asks?.part ?? ''} requested the same lock. Now each holds the lock that the other needs,
        and neither releases its own.`,
      decides: takes,
      label: 'Now each holds one lock',
      shows: run.last({ kind: 'fact', type: 'wants' }),
      measure,
    };
  },

  often: (variant) => ({
    ask: 'In how many of 100 runs do the threads deadlock?',
    counts: [2],
    yes: 'deadlocked',
    no: 'finished',
    ...(variant === 'unordered' ? { by: CLOSEST } : {}),
  }),
};

function explainSuccess(run: RunHistory): Answer {
  const finished = {
    right: 0,
    happened: 'Both threads finished.',
    shows: run.last({ kind: 'end' }),
  };
  const backOff = run.first({ kind: 'step', enters: 'lettingGo' });
  const waits = run.first({ kind: 'fact', type: 'wants' });
  if (backOff) {
    return {
      ...finished,
      because: prose`When ${backOff.part ?? ''} found its second lock taken, it did not block. It
        released the first lock and retried later.`,
      decides: backOff,
      label: 'releases its first lock',
    };
  }
  if (run.variant === 'ordered' && waits) {
    return {
      ...finished,
      because: prose`Both threads lock the same account first. The second thread blocks before it
        holds any lock, so it cannot block the first thread.`,
      decides: waits,
      label: 'waits, holding no lock',
    };
  }
  const { takes = null, asks = null } = findClosestCall(run);
  return {
    ...finished,
    because: prose`The threads never held one lock each. In the closest case, ${takes?.part ?? ''}
      took its first lock ${formatShortGap(asks, takes)} after ${asks?.part ?? ''} requested its
      second.`,
    decides: takes,
    label: 'The closest call',
  };
}

function formatShortGap(from: TraceEvent | null, until: TraceEvent | null): string {
  const time = formatGap(from, until);
  return time === '0 ms' ? 'just' : time;
}

interface LockWindow {
  /** The thread acquires its first lock. */
  readonly takes: TraceEvent;
  /** The thread requests its second lock. */
  readonly asks: TraceEvent;
}

/**
 * Finds the closest call: the smallest gap from one thread's request for its second lock to the
 * other's acquisition of its first. The gap is negative in a deadlock.
 */
function findClosestCall(run: RunHistory): Partial<LockWindow> {
  const windowsB = findLockWindows(run, 'B');
  const pairs = findLockWindows(run, 'A').flatMap((a) => {
    return windowsB.map((b): LockWindow => {
      const [earlier, later] = a.takes.index < b.takes.index ? [a, b] : [b, a];
      return { takes: later.takes, asks: earlier.asks };
    });
  });
  const gap = ({ takes, asks }: LockWindow) => takes.at - asks.at;
  return pairs.toSorted((one, other) => gap(one) - gap(other))[0] ?? {};
}

function findLockWindows(run: RunHistory, part: string): readonly LockWindow[] {
  const requests = run.all({ kind: 'timerFired', part, type: 'between' });
  const taken = run.all({ kind: 'timerSet', part, type: 'between' });
  return requests.flatMap((asks) => {
    const takes = taken.findLast(({ index }) => index < asks.index);
    return takes ? [{ takes, asks }] : [];
  });
}
