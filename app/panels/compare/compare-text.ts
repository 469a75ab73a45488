/** Text of the comparison view. */
import { count as counted, formatNumber } from '../../../sim-core/base/format.ts';
import { formatTime } from '../../../sim-core/base/time.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { describeEvent } from '../../model/text/sentences.ts';
import { HALVES, listDifferences, verdictRows } from '../../session/pair.ts';
import type { DifferenceCounts, HalfName, RunPair } from '../../session/pair.ts';
import { formatIntervention } from '../editing/offers/format-intervention.ts';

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

/** Names a run by what tells it from the other: "both put", "seed 3" or "with 1 change". */
export function nameRun(pair: RunPair, half: HalfName): string {
  const [{ variant, spec }, other] = [pair[half], pair[half === 'upper' ? 'lower' : 'upper']];
  const { length } = spec.interventions;
  const names = [
    ...(variant.id === other.variant.id ? [] : [variant.title]),
    ...(spec.seed === other.spec.seed ? [] : [`seed ${spec.seed}`]),
  ];
  if (names.length > 0) return names.join(', ');
  if (length === other.spec.interventions.length) return half === 'upper' ? 'run 1' : 'run 2';
  return length === 0 ? 'unchanged run' : `run with ${counted(length, 'change')}`;
}

/** Says where the runs diverge: the first differing events whose sentences show the difference. */
export function describeDivergence(pair: RunPair): string {
  const differences = listDifferences(pair, false);
  if (differences.length === 0) return describeSameEvents(pair);
  const [above = [], below = []] = HALVES.map((half) => {
    const events = differences.map((one) => one[half]).filter((event) => event >= 0);
    return events.sort((a, b) => a - b).slice(0, MAX_COMPARED);
  });
  for (let index = 0; index < Math.max(above.length, below.length); index++) {
    const events = { upper: above[index], lower: below[index] };
    const [one, other] = HALVES.map((half) => describeAt(pair, half, events[half]));
    const isAlike = one?.words === other?.words;
    if (isAlike && one?.at === other?.at) continue;
    const both = [one, other].filter((told) => told !== undefined);
    // Different events at different times have nothing to do with each other.
    const first = Math.min(...both.map(({ at }) => at));
    const told = both.filter(({ at }) => isAlike || at === first);
    const sentences = omitDetails(told.map(({ words }) => words));
    const parts = told.map(
      ({ name, at }, n) => `in “${name}”, ${sentences[n]} at ${formatTime(at)}`,
    );
    return `First difference: ${parts.join('; ')}.`;
  }
  const from = formatTime(differences[0]!.at);
  return `The runs have the same messages, but their data differ from ${from}.`;
}

/** The number of differing events in each run that are searched for a visible difference. */
const MAX_COMPARED = 500;
/** The fields of a message or the arguments of a call. */
const DETAILS = / \((.*)\)/;

/** Keeps only the details in which two sentences differ, and none if they differ elsewhere. */
function omitDetails(sentences: readonly string[]): string[] {
  const bare = sentences.map((sentence) => sentence.replace(DETAILS, ''));
  if (bare[0] !== bare[1] || sentences[0] === sentences[1]) return bare;
  const details = sentences.map((sentence) => DETAILS.exec(sentence)?.[1]?.split(', ') ?? []);
  const own = details.map((list, index) =>
    list.filter((one) => !details[1 - index]!.includes(one)),
  );
  // The same details may be in another order.
  if (own.flat().length === 0) return [...sentences];
  return sentences.map((sentence, index) => {
    return sentence.replace(DETAILS, () =>
      own[index]!.length > 0 ? ` (${own[index]!.join(', ')})` : '',
    );
  });
}

function describeAt(pair: RunPair, half: HalfName, event: number | undefined) {
  if (event === undefined) return undefined;
  const { trace } = pair[half];
  return {
    name: nameRun(pair, half),
    words: describeEvent(trace.event(event)),
    at: trace.at(event),
  };
}

/** Verdicts can differ although the events are equal, because claims can read node state. */
function describeSameEvents(pair: RunPair): string {
  const verdictsDiffer = verdictRows(pair).some(({ above, below }) => {
    return above && below && above.outcome !== below.outcome;
  });
  return verdictsDiffer
    ? 'Same messages and timers, but the nodes’ states differ. See the verdicts.'
    : 'The two runs have identical events.';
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
