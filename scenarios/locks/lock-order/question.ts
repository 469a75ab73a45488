/** Two threads, two locks, opposite orders: do both get through? */
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Answer, type Question } from '../../vocabulary.ts';

const TURNS = 5;

const CLOSEST = {
  title: 'When one took its first lock, from when the other asked for its second',
  unit: 'ms',
} as const;

export const question: Question = {
  stop: (run) => {
    const first = run.first({ kind: 'begin' })?.part;
    return run.first({ kind: 'begin', part: first === 'A' ? 'B' : 'A' });
  },

  ask: () => ({
    text: prose`A moves money from one account to another five times, B moves some back as often,
      and each time both accounts have to be locked. How does it end?`,
    choices: [
      { text: 'Both finish', because: 'The locks make them take turns.' },
      { text: 'Only one of them finishes', because: 'The faster one gets both locks.' },
      { text: 'Neither finishes', because: 'Each may hold the lock that the other needs.' },
    ],
  }),

  tell(run) {
    const isDone = ['A', 'B'].every((part) => {
      return run.all({ kind: 'end', part, why: 'ok' }).length === TURNS;
    });
    const { takes = null, asks = null } = closestIn(run);
    const measure = timeFrom(asks, takes);
    if (isDone) return { ...goodEnd(run), measure };
    return {
      right: 2,
      happened: 'Neither finished: each waits for the other.',
      because: prose`${takes?.part ?? ''} took its first lock ${shortly(takes, asks)} before
        ${asks?.part ?? ''} asked for that same one. Now each has what the other needs, and neither
        lets go.`,
      decides: takes,
      label: 'Now each has one lock',
      shows: run.last({ kind: 'fact', type: 'wants' }),
      measure,
    };
  },

  often: (variant) => ({
    ask: 'In how many of 100 runs do the two get stuck?',
    counts: [2],
    yes: 'got stuck',
    no: 'finished',
    ...(variant === 'unordered' ? { by: CLOSEST } : {}),
  }),
};

function goodEnd(run: Played): Answer {
  const finished = { right: 0, happened: 'Both finished.', shows: run.last({ kind: 'end' }) };
  const letsGo = run.first({ kind: 'step', enters: 'lettingGo' });
  const waits = run.first({ kind: 'fact', type: 'wants' });
  if (letsGo) {
    return {
      ...finished,
      because: prose`When ${letsGo.part ?? ''} found its second lock taken, it did not wait. It
        released the first one, and tried again later.`,
      decides: letsGo,
      label: 'lets go of its first lock',
    };
  }
  if (run.variant === 'ordered' && waits) {
    return {
      ...finished,
      because: prose`Both lock the same account first. So the one that comes second waits before it
        has any lock, and keeps none from the other.`,
      decides: waits,
      label: 'waits, and holds no lock',
    };
  }
  const { takes = null, asks = null } = closestIn(run);
  return {
    ...finished,
    because: prose`It never happened that each of them had one lock. At the closest,
      ${takes?.part ?? ''} took its first lock ${shortly(asks, takes)} after ${asks?.part ?? ''} had
      asked for its second.`,
    decides: takes,
    label: 'This was as close as it got',
  };
}

function shortly(from: TraceEvent | null, until: TraceEvent | null): string {
  const time = apart(from, until);
  return time === '0 ms' ? 'just' : time;
}

interface OneLock {
  /** A thread has its first lock from here on, ... */
  readonly takes: TraceEvent;
  /** ... and asks for its second one here. */
  readonly asks: TraceEvent;
}

/** Where one took its first lock soonest after the other had asked for its second, or before. */
function closestIn(run: Played): Partial<OneLock> {
  const ofB = withOneLock(run, 'B');
  const pairs = withOneLock(run, 'A').flatMap((a) => {
    return ofB.map((b): OneLock => {
      const [earlier, later] = a.takes.index < b.takes.index ? [a, b] : [b, a];
      return { takes: later.takes, asks: earlier.asks };
    });
  });
  const gap = ({ takes, asks }: OneLock) => takes.at - asks.at;
  return pairs.toSorted((one, other) => gap(one) - gap(other))[0] ?? {};
}

function withOneLock(run: Played, part: string): readonly OneLock[] {
  const asked = run.all({ kind: 'timerFired', part, type: 'between' });
  const taken = run.all({ kind: 'timerSet', part, type: 'between' });
  return asked.flatMap((asks, turn) => {
    const takes = taken[turn];
    return takes ? [{ takes, asks }] : [];
  });
}
