/**
 * The query thread pool (Python's ThreadPoolExecutor). Submitted jobs wait for a free thread in
 * FIFO order. A job holds its thread until it ends, even while it is blocked.
 *
 *              submit / open the job, if a thread is free
 *   serving <----------------------------------------------> serving
 *              over / close the job, open the next one
 */
import {
  call,
  defineMachine,
  close,
  fact,
  open,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Close, Open, PartCall, Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';

export type Pool = {
  readonly self: string;
  readonly threads: number;
  /** True if no other process creates tables. The query's name alone then identifies a job. */
  readonly isAlone: boolean;
  /** Jobs that hold a thread, followed by jobs that wait for one. */
  readonly running: readonly Job[];
  readonly waiting: readonly Job[];
  readonly submitted: number;
};

type Job = {
  readonly key: string;
  readonly query: string;
  readonly given: Payload;
};

interface Submit {
  readonly type: 'submit';
  readonly from: string;
  /** The query to run. */
  readonly query: string;
  /** The job's opening payload. */
  readonly given: Payload;
}

interface JobEnded {
  readonly type: 'over';
  readonly from: string;
}

const { createMachine } = defineMachine<Pool, Submit | JobEnded>()();

export const poolMachine = createMachine({
  id: 'pool',
  context: ({ input: { self, opened } }) => {
    const { threads, isAlone } = opened as Pick<Pool, 'threads' | 'isAlone'>;
    return { self: self.node, threads, isAlone, running: [], waiting: [], submitted: 0 };
  },
  initial: 'serving',
  on: {
    submit: { actions: [fact(wants), update(submit), call(acknowledge)] },
    over: { actions: [fact(releases), close(closeJob), update(removeJob)] },
  },
  states: {
    serving: {
      always: { guard: when(hasNext), actions: [fact(holds), open(openNextJob), update(begin)] },
    },
  },
});

function getJobName({ self, isAlone }: Pool, query: string): string {
  return isAlone ? query : `${self}: ${query}`;
}

function threadResource(pool: Pool, query: string) {
  const by = getJobName(pool, query);
  return { resource: `a thread of ${pool.self}`, mode: 'exclusive', by } as const;
}

function isFree({ running, threads }: Pool): boolean {
  return running.length < threads;
}

/** Emits `wants` only if the job has to wait. */
function wants(pool: Pool, { query }: Submit): readonly Fact[] {
  return isFree(pool) ? [] : [{ fact: 'wants', pool: true, ...threadResource(pool, query) }];
}

function submit({ waiting, submitted }: Pool, { query, given }: Submit): Partial<Pool> {
  const key = `${query}.${submitted + 1}`;
  return { waiting: [...waiting, { key, query, given }], submitted: submitted + 1 };
}

function acknowledge(_pool: Pool, { from }: Submit): PartCall {
  return { part: from, type: 'result', payload: { value: null, error: '' } };
}

function hasNext(pool: Pool): boolean {
  return isFree(pool) && pool.waiting.length > 0;
}

function holds(pool: Pool): readonly Fact[] {
  const [first] = pool.waiting;
  return first ? [{ fact: 'holds', ...threadResource(pool, first.query) }] : [];
}

function openNextJob(pool: Pool): Open {
  const { key = '', query = '', given = {} } = pool.waiting[0] ?? {};
  return { part: 'job', key, payload: { ...given, query, by: getJobName(pool, query) } };
}

function begin({ running, waiting: [first, ...rest] }: Pool): Partial<Pool> {
  return first ? { running: [...running, first], waiting: rest } : {};
}

function isFrom(from: string) {
  return ({ key }: Job): boolean => from === `job#${key}`;
}

/**
 * Two jobs for the same query hold two threads. Emits `releases` only when the last of them ends.
 */
function releases(pool: Pool, { from }: JobEnded): readonly Fact[] {
  const endedJob = pool.running.find(isFrom(from));
  if (!endedJob) return [];
  const sameQueryJobs = pool.running.filter(({ query }) => query === endedJob.query).length;
  return sameQueryJobs > 1 ? [] : [{ fact: 'releases', ...threadResource(pool, endedJob.query) }];
}

function closeJob(_pool: Pool, { from }: JobEnded): Close {
  return { part: 'job', key: from.slice('job#'.length) };
}

function removeJob({ running }: Pool, { from }: JobEnded): Partial<Pool> {
  return { running: running.filter((one) => !isFrom(from)(one)) };
}
