/**
 * What threads were up to, beside the states of their charts: at work on an input, blocked until
 * they hear what they await, and what waited in their inboxes meanwhile. Found once per run.
 */
import type { Json } from '../../sim-core/base/json.ts';
import type { Stretch } from '../../sim-core/trace/spans.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { once } from '../page/once.ts';
import { intervalsOf, type Intervals } from '../axis/intervals.ts';
import type { Survey } from './survey.ts';
import { waitsOf, type Wait } from './waits.ts';

export interface Doings {
  readonly works: readonly Work[];
  readonly workIntervals: Intervals;
  readonly blocks: readonly Block[];
  readonly blockIntervals: Intervals;
  readonly waits: readonly Wait[];
  readonly waitIntervals: Intervals;
}

/** A thread worked on an input. Times in microseconds, here and below. */
export interface Work {
  /** The event of taking it. */
  readonly event: number;
  readonly from: number;
  readonly until: number;
  /** The input's. */
  readonly type: string;
}

/** A thread took nothing but what its state awaits. */
export interface Block {
  readonly event: number;
  readonly from: number;
  readonly until: number;
  /** The state that lets nothing else through; '' where it waits for room on a link. */
  readonly state: string;
  /** The guide has a word for it, which says enough. */
  readonly isNamed: boolean;
}

const known = new WeakMap<Survey, Doings>();

export function doingsOf(survey: Survey): Doings {
  return once(known, survey, () => doingsIn(survey));
}

function doingsIn({ trace, spans }: Survey): Doings {
  const of = (kind: Stretch['kind']) => spans.stretches.filter((one) => one.kind === kind);
  const works = of('busy').map((one) => ({ ...timesOf(trace, one), type: trace.type(one.from) }));
  const names = trace.data.guide?.words?.states ?? {};
  const blocks = of('blocked').map((one) => {
    const state = stateIn(trace.event(one.from).data);
    const name = names[state];
    return { ...timesOf(trace, one), state: name ?? state, isNamed: name !== undefined };
  });
  const waits = waitsOf(trace, spans);
  return {
    works,
    blocks,
    waits,
    workIntervals: over(works),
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

/** The kernel tells the chart's state; only a plain one has a name that is short enough. */
function stateIn(data: Json): string {
  const { state } = (data ?? {}) as { readonly state?: Json };
  return typeof state === 'string' ? state : '';
}
