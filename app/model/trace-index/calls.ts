/**
 * Calls between the threads or parts of one node. The diagram draws them like messages where the
 * node has a lane per thread. Computed once per run, and only if such a lane is shown.
 */
import { EVENT_KINDS } from '../../../sim-core/trace/event.ts';
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import { indexIntervals, type Intervals } from '../axis/intervals.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { TraceIndex } from './trace-index.ts';

export interface Calls {
  /** Each call from one track to another, in the order of arrival. */
  readonly spans: readonly MessageSpan[];
  readonly intervals: Intervals;
}

const cache = new WeakMap<TraceIndex, Calls>();

export function getCalls(traceIndex: TraceIndex): Calls {
  return memoize(cache, traceIndex, () => findCalls(traceIndex));
}

/** True for the type of a call that returns a result to the caller. */
export function isReturn(type: string): boolean {
  return type === 'result' || type === 'reply';
}

const [CALL, DELIVER, STEP] = (['call', 'deliver', 'step'] as const).map((kind) => {
  return EVENT_KINDS.indexOf(kind);
});

/** A call to another thread is delivered. A call within a thread causes a step directly. */
function findCalls({ trace, trackByPlace }: TraceIndex): Calls {
  const { kind, cause, place } = trace.data;
  const spans: MessageSpan[] = [];
  for (let until = 0; until < trace.length; until++) {
    if (kind[until] !== DELIVER && kind[until] !== STEP) continue;
    const sent = cause[until] ?? -1;
    if (kind[sent] !== CALL) continue;
    if (trackByPlace[place[sent] ?? 0] === trackByPlace[place[until] ?? 0]) continue;
    spans.push({ sent, from: sent, until, fate: 'delivered', why: '', copy: 0, delays: [] });
  }
  const intervals = indexIntervals(
    Float64Array.from(spans, ({ sent }) => trace.at(sent)),
    Float64Array.from(spans, ({ until }) => trace.at(until)),
  );
  return { spans, intervals };
}
