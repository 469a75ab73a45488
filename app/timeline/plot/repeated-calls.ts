/** Repeated calls. In a row of equal calls, only the first two get a label beside their bar. */
import { getBarLabels } from '../../model/figure/bar-labels.ts';
import { getFigure } from '../../model/figure/figure.ts';
import type { Drawing } from './drawing.ts';

/** Among more calls, those that differ only in their values count as equal. */
const MAX_DISTINCT = 10;

/**
 * Returns the operations that read like the two before them, or in a lean figure all but a lane's
 * first, unless the story needs them.
 */
export function findRepeatedCalls(
  { traceIndex, verdicts, showsAll }: Drawing,
  bars: readonly { readonly operation: number }[],
): Set<number> {
  const { trace, spans } = traceIndex;
  const repeated = new Set<number>();
  if (showsAll || !trace.data.guide) return repeated;
  const figure = getFigure(trace);
  const steps = figure?.steps.map(({ event }) => event) ?? [];
  const told = new Set([...steps, ...verdicts.flatMap(({ witness }) => witness)]);
  const latest = new Map<number, readonly (string | undefined)[]>();
  for (const { operation } of bars) {
    const call = spans.operations[operation]!;
    const text =
      bars.length > MAX_DISTINCT
        ? `${call.name} ${call.outcome}`
        : getBarLabels(traceIndex, call)[0];
    const [previous, earlier] = latest.get(call.lane) ?? [];
    const isTold = told.has(call.begun) || told.has(call.ended);
    const isRepeat = figure?.isLean
      ? previous !== undefined
      : text === previous && text === earlier;
    if (isRepeat && !isTold) repeated.add(operation);
    latest.set(call.lane, [text, previous]);
  }
  return repeated;
}
