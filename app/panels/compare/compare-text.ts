/** Text of the comparison view. */
import { count as counted, formatNumber } from '../../../sim-core/base/text/format.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import type { DifferenceCounts, HalfName, RunPair } from '../../session/compare/pair.ts';
import { formatIntervention } from '../editing/offers/format-intervention.ts';

/** "Both put, seed 7, 1 change" */
export function describeRun({ variant, spec }: OpenRun): string {
  const { length } = spec.interventions;
  const changes = length === 0 ? [] : [counted(length, 'change')];
  return [variant.title, `seed ${spec.seed}`, ...changes].join(', ');
}

/** Lists the edits of a run. */
export function describeEdits({ spec, links, trace }: OpenRun): string {
  return spec.interventions.map((one) => formatIntervention(one, links, trace)).join('; ');
}

/** Names a run by what tells it from the other: "both put", "seed 3" or "with 1 change". */
export function nameRun(pair: RunPair, half: HalfName): string {
  const { variant, spec } = pair[half];
  const other = pair[half === 'upper' ? 'lower' : 'upper'];
  const { length } = spec.interventions;
  const names = [
    ...(variant.id === other.variant.id ? [] : [variant.title]),
    ...(spec.seed === other.spec.seed ? [] : [`seed ${spec.seed}`]),
  ];
  if (names.length > 0) return names.join(', ');
  if (length === other.spec.interventions.length) return half === 'upper' ? 'run 1' : 'run 2';
  return length === 0 ? 'unchanged run' : `run with ${counted(length, 'change')}`;
}

/** "12 events only in “both put”, 9 only in “both update”, 3 changed." */
export function describeCounts(pair: RunPair, { above, below, changed }: DifferenceCounts): string {
  const all = [
    [above, `only in “${nameRun(pair, 'upper')}”`],
    [below, `only in “${nameRun(pair, 'lower')}”`],
    [changed, 'changed'],
  ] as const;
  const parts = all
    .filter(([number]) => number > 0)
    .map(([number, words], index) => {
      return `${index === 0 ? counted(number, 'event') : formatNumber(number)} ${words}`;
    });
  return `${parts.join(', ')}.`;
}
