/** Who will know of an announcement? */
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';
import { adopts, believes } from '../moments.ts';

const WORKERS = [
  { name: 'A', rank: 'rank1' },
  { name: 'B', rank: 'rank2' },
] as const;

type Worker = (typeof WORKERS)[number];

const WHO = ['Both', 'Only A', 'Only B', 'Neither'];

export const question: Question = {
  // The first of the three that does anything.
  stop: (run) => run.all({ kind: 'send' }).find(({ node }) => !node.startsWith('rank')) ?? null,

  ask: () => ({
    text: prose`The operator is going to announce tonight’s maintenance. The workers A and B
      each begin to listen at some moment, before that or after. Which of them will know of it?`,
    choices: [
      { text: 'both', because: 'It is announced to all.' },
      { text: 'only A', because: 'B may come at the wrong moment.' },
      { text: 'only B', because: 'A may come at the wrong moment.' },
      { text: 'neither', because: 'Both may come at the wrong moment.' },
    ],
  }),

  tell(run) {
    const knows = WORKERS.map(({ name }) => run.first(believes(name)) !== null);
    const left = WORKERS.find((_, place) => !knows[place]);
    const right = (knows[0] ? 0 : 2) + (knows[1] ? 0 : 1);
    return {
      right,
      happened: `${WHO[right] ?? ''} ${right === 0 ? 'know' : 'knows'} of the maintenance.`,
      because: left ? leftOut(run, left) : noneLeftOut(run),
      decides: left ? momentsOf(run, left).asks : run.first({ kind: 'send', node: 'operator' }),
      ...(left ? { label: `${left.name} is too ${isEvent(run) ? 'late' : 'early'}` } : {}),
      shows: null,
      measure: worstOf(run),
    };
  },

  often: (variant) => OFTEN[variant] ?? null,
  next: {
    ask: 'Which one message would have to come later, so that A knows, too?',
    answer: prose`The announcement, on its way to A’s machine. If it comes 5 ms later, A is
      listening.`,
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

const LEFT_OUT: Omit<HowOften, 'by'> = {
  ask: 'In how many of 100 runs does a worker not know of it?',
  counts: [1, 2, 3],
  yes: 'left a worker out',
  no: 'reached both',
};

const OFTEN: Readonly<Record<string, HowOften>> = {
  event: {
    ...LEFT_OUT,
    by: { title: 'When the later one began to listen, from the announcement', unit: 'ms' },
  },
  watch: {
    ...LEFT_OUT,
    by: { title: 'When the earlier one asked, from the announcement', unit: 'ms' },
  },
};

function isEvent({ variant }: Played): boolean {
  return variant === 'event';
}

function leftOut(run: Played, worker: Worker): string {
  const { asks, arrives } = momentsOf(run, worker);
  const by = apart(asks, arrives);
  return isEvent(run)
    ? prose`${worker.name} began to listen ${by} after the announcement had passed. An event is not
        kept.`
    : prose`${worker.name} asked ${by} before the announcement was there. It was told so, and that
        ended its watch.`;
}

function noneLeftOut({ variant }: Played): string {
  if (variant === 'event') return 'Both were listening when it passed. That was luck.';
  return variant === 'watch'
    ? 'It was there when each of them asked. That was luck.'
    : 'It is kept. A worker that comes too early waits for it, and one that comes late finds it.';
}

/** How the worker fared that was worse off: of events the later one, of watches the earlier. */
function worstOf(run: Played): number | null {
  const times = WORKERS.map((worker) => {
    const { asks, arrives } = momentsOf(run, worker);
    return timeFrom(arrives, asks) ?? 0;
  });
  return isEvent(run) ? Math.max(...times) : Math.min(...times);
}

/** When it asks at its rank, and when the announcement gets there. */
function momentsOf(run: Played, { name, rank }: Worker) {
  const type = isEvent(run) ? 'event.subscribe' : 'kvs-watch.lookup';
  return {
    asks: run.first({ kind: 'deliver', node: rank, peer: name, type }),
    arrives: run.first(
      isEvent(run) ? { kind: 'deliver', node: rank, type: 'maintenance' } : adopts(rank, 1),
    ),
  };
}
