/** Conversion of a sketched history to the trace that its figure draws. */
import { assert } from '../../../../../sim-core/base/assert.ts';
import { getInt, getItem } from '../../../../../sim-core/base/checked.ts';
import { buildTrace } from '../../../../../sim-core/formats/exchange/recording/build-trace.ts';
import type { History } from '../../../../../sim-core/sketches/notation/history.ts';
import { STEP } from '../../../../../sim-core/trace/annotations.ts';
import { openTrace, type Trace } from '../../../../../sim-core/trace/trace.ts';
import { MIN_WIDTH } from '../scene/scene.ts';

export interface HistoryTrace {
  readonly trace: Trace;
  /** The `begin` event of each call. */
  readonly begins: readonly number[];
}

/** The space between two calls that meet in one column, and so do not overlap. */
export const BAR_GAP = 4;
/** The length of the lanes before the first call and after the last. */
const MARGIN = 10;

/**
 * @param scale the width of a column
 * @param tail the least width of a call that never returns
 */
export function traceHistory(history: History, scale: number, tail: number): HistoryTrace {
  const { processes, calls } = history;
  const first = Math.min(...calls.map(({ start }) => start));
  const toX = (column: number): number => MARGIN + Math.round((column - first) * scale);
  const begins = calls.map(({ process, start, operation }) => {
    const fields = { kind: 'begin', node: getItem(processes, process), type: operation };
    return { fields, x: toX(start), cause: -1 };
  });
  const ends = calls.flatMap(({ process, end }, cause) => {
    const fields = { kind: 'end', node: getItem(processes, process), outcome: 'ok' };
    return end === null ? [] : { fields, x: toX(end) - BAR_GAP, cause };
  });
  const events = [...begins, ...ends];
  const rights = calls.map(({ start, end }) => (end === null ? toX(start) + tail : toX(end)));
  const times = events.map(({ x }) => x * STEP);
  const built = buildTrace({
    nodes: processes.map((name) => ({ name, group: '', parts: [], threads: [] })),
    log: { events: events.map(({ fields }) => fields), causes: events.map((e) => e.cause), times },
    order: [...times.keys()].sort((a, b) => getItem(times, a) - getItem(times, b)),
    ends: Math.ceil(Math.max(MIN_WIDTH - MARGIN, ...rights) + MARGIN) * STEP,
  });
  assert(!('problem' in built), 'every end of a call has a begin');
  return {
    trace: openTrace(built.trace),
    begins: calls.map((_, call) => getInt(built.positions, call)),
  };
}
