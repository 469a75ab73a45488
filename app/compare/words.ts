/** Text of the comparison view. */
import { interventionWords } from '../editing/offers/interventions.ts';
import { differenceSentence } from '../../sim-core/trace/difference.ts';
import { timedSentence } from '../words/sentences.ts';
import { count as counted } from '../../sim-core/base/numbers-in-words.ts';
import type { OpenRun } from '../run/open-run.ts';
import type { Counts, Differing, RunPair } from '../session/pair.ts';

/** "Both put, seed 7, 1 change" */
export function runWords({ variant, spec }: OpenRun): string {
  const { length } = spec.interventions;
  const changes = length === 0 ? [] : [counted(length, 'change')];
  return [variant.title, `seed ${spec.seed}`, ...changes].join(', ');
}

/** Lists the edits of a run. */
export function editsOf({ spec, links }: OpenRun): string {
  return spec.interventions.map((one) => interventionWords(one, links)).join('; ');
}

/**
 * Describes the first visible divergence in each run. Falls back to the full difference if both
 * events have the same sentence.
 */
export function partingWords(
  { upper, lower, comparison: { difference } }: RunPair,
  differences: readonly Differing[],
): string {
  if (!difference) return '';
  const above = differences.find((one) => one.upper >= 0);
  const below = differences.find((one) => one.lower >= 0);
  const [one, other] = [
    above ? timedSentence(upper.trace.event(above.upper)) : 'no further events',
    below ? timedSentence(lower.trace.event(below.lower)) : 'no further events',
  ];
  if (one === other) return differenceSentence(difference, ['the run above', 'the run below']);
  return `Above: ${one}. Below: ${other}.`;
}

/** "12 events only above, 9 only below, 3 changed." */
export function countWords({ above, below, changed }: Counts): string {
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
