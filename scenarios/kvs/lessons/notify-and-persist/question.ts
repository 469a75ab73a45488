/** Question: which workers learn of an announcement? */
import { formatGap, timeFrom, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { adopts, believes } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

const WORKERS = [
  { name: 'A', rank: 'rank1' },
  { name: 'B', rank: 'rank2' },
] as const;

type Worker = (typeof WORKERS)[number];

const WHO = ['Both workers', 'Only A', 'Only B', 'Neither worker'];

export const question: Question = {
  // Stops before the first message from any of the three clients arrives.
  stop: (run) => run.all({ kind: 'deliver' }).find(({ peer }) => !peer.startsWith('rank')) ?? null,

  ask: () => ({
    text: prose`The operator makes the announcement once. A and B each start listening at their
      own random time, before or after it. No message is lost.`,
    choices: [
      { text: 'Both workers learn of it', because: 'It is announced to all.' },
      { text: 'Only A learns of it', because: 'B joins at the wrong time.' },
      { text: 'Only B learns of it', because: 'A joins at the wrong time.' },
      { text: 'Neither worker learns of it', because: 'Both join at the wrong time.' },
    ],
  }),
  sampled,

  tell(run) {
    const knows = WORKERS.map(({ name }) => run.first(believes(name)) !== null);
    const missed = WORKERS.find((_, index) => !knows[index]);
    const right = (knows[0] ? 0 : 2) + (knows[1] ? 0 : 1);
    return {
      right,
      happened: `${WHO[right] ?? ''} learned of the maintenance.`,
      because: missed ? explainMiss(run, missed) : explainSuccess(run),
      decides: missed
        ? findKeyEvents(run, missed).asks
        : run.first({ kind: 'deliver', peer: 'operator' }),
      ...(missed ? { label: `${missed.name} is too ${isEvent(run) ? 'late' : 'early'}` } : {}),
      shows: null,
      measure: computeWorstTiming(run),
    };
  },

  often: (variant) => RATE_QUESTIONS[variant] ?? null,
  next: {
    ask: 'Which single message must be delayed so that A learns of it?',
    answer: prose`The announcement to rank1. If it arrives 5 ms later, A is already listening.`,
    change: {
      do: 'delay',
      by: 5_000,
      from: 'rank0',
      to: 'rank1',
      type: 'maintenance',
      n: 0,
      copy: 0,
    },
  },
};

const MISS_RATE: Omit<RateQuestion, 'by'> = {
  ask: 'In how many of 100 runs does a worker miss the announcement?',
  counts: [1, 2, 3],
  yes: 'missed a worker',
  no: 'reached both',
};

const RATE_QUESTIONS: Readonly<Record<string, RateQuestion>> = {
  event: {
    ...MISS_RATE,
    by: { title: 'Later subscription, relative to the announcement', unit: 'ms' },
  },
  watch: {
    ...MISS_RATE,
    by: { title: 'Earlier watch request, relative to the announcement', unit: 'ms' },
  },
};

function isEvent({ variant }: RunHistory): boolean {
  return variant === 'event';
}

function explainMiss(run: RunHistory, worker: Worker): string {
  const { asks, arrives } = findKeyEvents(run, worker);
  const gap = formatGap(asks, arrives);
  return isEvent(run)
    ? prose`${worker.name}’s subscription reached its server ${gap} after the announcement had
      passed. Events are not stored.`
    : prose`${worker.name} asked ${gap} before the key existed. The resulting error ended its
      watch.`;
}

function explainSuccess({ variant }: RunHistory): string {
  if (variant === 'event') return 'By chance, both had subscribed before the event arrived.';
  return variant === 'watch'
    ? 'By chance, the key existed when each of them asked.'
    : 'The key persists. An early worker waits for it, and a late worker finds it.';
}

/**
 * Returns the time from the announcement to a worker's request. Uses the later worker for events
 * and the earlier worker for watches, since that worker is more likely to miss it.
 */
function computeWorstTiming(run: RunHistory): number | null {
  const times = WORKERS.flatMap((worker) => {
    const { asks, arrives } = findKeyEvents(run, worker);
    return timeFrom(arrives, asks) ?? [];
  });
  if (times.length < WORKERS.length) return null;
  return isEvent(run) ? Math.max(...times) : Math.min(...times);
}

/** Finds the arrivals of the worker's request and of the announcement at the worker's rank. */
function findKeyEvents(run: RunHistory, { name, rank }: Worker) {
  const type = isEvent(run) ? 'event.subscribe' : 'kvs-watch.lookup';
  return {
    asks: run.first({ kind: 'deliver', node: rank, peer: name, type }),
    arrives: run.first(
      isEvent(run) ? { kind: 'deliver', node: rank, type: 'maintenance' } : adopts(rank, 1),
    ),
  };
}
