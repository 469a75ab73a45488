/** Budgets: how many arrows a reader takes in at a glance. */
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import type { TraceIndex } from '../../trace-index/trace-index.ts';
import { countCrossings, countPasses } from './crossings.ts';

export interface Budget {
  readonly arrows: number;
  readonly crossings: number;
  /** An arrow that passes a lane may cross the text on it. */
  readonly passes: number;
}

export function fitsBudget(
  traceIndex: TraceIndex,
  messages: readonly MessageSpan[],
  { arrows, crossings, passes }: Budget,
): boolean {
  return (
    messages.length <= arrows &&
    countPasses(traceIndex, messages) <= passes &&
    countCrossings(traceIndex, messages) <= crossings
  );
}

export function scaleBudget({ arrows, crossings, passes }: Budget, factor: number): Budget {
  return { arrows: arrows * factor, crossings: crossings * factor, passes: passes * factor };
}
