/** Text of the comparison view. */
import { describeDifference } from '../../../sim-core/trace/describe-event.ts';
import { formatIntervention } from '../editing/offers/format-intervention.ts';
import { describeTimedEvent } from '../../model/text/sentences.ts';
import { count as counted } from '../../../sim-core/base/format.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import type { DifferenceCounts, RunDifference, RunPair } from '../../session/pair.ts';

/** "Both put, seed 7, 1 change" */
export function describeRun({ variant, spec }: OpenRun): string {
  const { length } = spec.interventions;
  const changes = length === 0 ? [] : [counted(length, 'change')];
  return [variant.title, `seed ${spec.seed}`, ...changes].join(', ');
}

/** Lists the edits of a run. */
export function describeEdits({ spec, links }: OpenRun): string {
  return spec.interventions.map((one) => formatIntervention(one, links)).join('; ');
}

/**
 * Describes the first visible event at which each run diverges. If both events have the same
 * sentence, describes the difference in detail instead.
 */
export function describeDivergence(
  { upper, lower, comparison: { difference } }: RunPair,
  differences: readonly RunDifference[],
): string {
  if (!difference) return '';
  const above = differences.find((one) => one.upper >= 0);
  const below = differences.find((one) => one.lower >= 0);
  const [one, other] = [
    above ? describeTimedEvent(upper.trace.event(above.upper)) : 'no further events',
    below ? describeTimedEvent(lower.trace.event(below.lower)) : 'no further events',
  ];
  if (one === other) return describeDifference(difference, ['the run above', 'the run below']);
  return `Above: ${one}. Below: ${other}.`;
}

/** "12 events only above, 9 only below, 3 changed." */
export function describeCounts({ above, below, changed }: DifferenceCounts): string {
  const parts = [
    ...(above > 0 ? [`${above} only above`] : []),
    ...(below > 0 ? [`${below} only below`] : []),
    ...(changed > 0 ? [`${changed} changed`] : []),
  ];
  const [first = '', ...others] = parts;
  const [number = '', ...words] = first.split(' ');
  const events = number === '1' ? 'event' : 'events';
  return `${[`${number} ${events} ${words.join(' ')}`, ...others].join(', ')}.`;
}
