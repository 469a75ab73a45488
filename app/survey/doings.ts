/**
 * Thread activity: when each thread was busy or blocked, and which inputs were queued meanwhile.
 * Computed once per run.
 */
import type { Json } from '../../sim-core/base/json.ts';
import type { Stretch } from '../../sim-core/trace/spans.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { once } from '../page/once.ts';
import { intervalsOf, type Intervals } from '../axis/intervals.ts';
import type { Survey } from './survey.ts';
import { waitsOf, type Wait } from './waits.ts';

export interface Doings {
  readonly busy: readonly Work[];
  readonly busyIntervals: Intervals;
  readonly blocks: readonly Block[];
  readonly blockIntervals: Intervals;
  readonly waits: readonly Wait[];
  readonly waitIntervals: Intervals;
}

/** An interval in which a thread processed an input. All times in this file are in microseconds. */
export interface Work {
  /** The event at which the thread took the input. */
  readonly event: number;
  readonly from: number;
  readonly until: number;
  /** Type of the input. */
  readonly type: string;
}

/** An interval in which a thread accepted only the input that its state was waiting for. */
export interface Block {
  readonly event: number;
  readonly from: number;
  readonly until: number;
  /** The blocking state, or '' if the thread is waiting for capacity on a link. */
  readonly state: string;
  /** True if `state` is a display name from the guide and needs no further explanation. */
  readonly isNamed: boolean;
}

const known = new WeakMap<Survey, Doings>();

export function doingsOf(survey: Survey): Doings {
  return once(known, survey, () => doingsIn(survey));
}

function doingsIn({ trace, spans }: Survey): Doings {
  const of = (kind: Stretch['kind']) => spans.intervals.filter((one) => one.kind === kind);
  const works = of('busy').map((one) => ({ ...timesOf(trace, one), type: trace.type(one.from) }));
  const names = trace.data.guide?.words?.states ?? {};
  const blocks = of('blocked').map((one) => {
    const state = stateIn(trace.event(one.from).data);
    const name = names[state];
    return { ...timesOf(trace, one), state: name ?? state, isNamed: name !== undefined };
  });
  const waits = waitsOf(trace, spans);
  return {
    busy: works,
    blocks,
    waits,
    busyIntervals: over(works),
    blockIntervals: over(blocks),
    waitIntervals: over(waits),
  };
}

function timesOf(trace: Trace, { from, until }: Stretch): Omit<Block, 'state' | 'isNamed'> {
  return { event: from, from: trace.at(from), until: until < 0 ? trace.ends : trace.at(until) };
}

interface Timed {
  readonly from: number;
  readonly until: number;
}

function over(things: readonly Timed[]): Intervals {
  const start = Float64Array.from(things, ({ from }) => from);
  return intervalsOf(
    start,
    Float64Array.from(things, ({ until }) => until),
  );
}

/**
 * Returns the state that the kernel recorded. Nested states are omitted because they are too long.
 */
function stateIn(data: Json): string {
  const { state } = (data ?? {}) as { readonly state?: Json };
  return typeof state === 'string' ? state : '';
}
