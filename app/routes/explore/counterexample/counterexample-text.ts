/** Text for a minimal counterexample: its length, its origin and the progress of the search. */
import { count, formatNumber } from '../../../../sim-core/base/text/format.ts';
import type { MinimizeReport } from '../../../../sim-core/reports/search.ts';

/**
 * @param steps the steps of the counterexample, or null until there is one
 * @param before the steps of the failing run
 */
export function describeLengths(
  subject: string,
  events: number,
  steps: number | null,
  before = Infinity,
): string {
  const whole = `${subject} has ${formatNumber(events)} events.`;
  if (steps === null) return `${whole} How many steps are needed?`;
  if (steps >= before) return `${whole} None of its ${count(before, 'step')} could be removed.`;
  if (steps === 0) return `${whole} It fails before the first step.`;
  if (steps === 1) return `${whole} One step reproduces the result.`;
  return `${whole} ${NUMBERS[steps - 2] ?? steps}\u00a0steps reproduce the result.`;
}

/** Number words from 2. Digits right after the event count would read as one number. */
const NUMBERS = 'Two Three Four Five Six Seven Eight Nine Ten Eleven Twelve'.split(' ');

/** @param own the seed of the failing run */
export function describeHighlights(
  { keptEvents, seed, seedsTried }: MinimizeReport,
  own: number,
): string {
  if (keptEvents.length > 0) return 'The steps that are needed are highlighted.';
  const marked = 'The witness is highlighted.';
  if (seed === own) return `${marked} The shorter run takes different steps.`;
  return (
    `${marked} Of ${seedsTried} failing seeds that were shrunk, seed ${seed} gave the shortest ` +
    'run.'
  );
}

export function describeMinimality({ stage, shorter }: MinimizeReport, isRunning: boolean): string {
  if (stage === 'done') return shorter;
  if (isRunning) return 'A shorter run has not been ruled out yet.';
  return 'The search was stopped, so a shorter run may exist.';
}

/** @param report undefined until the first report arrives */
export function getProgress(report: MinimizeReport | undefined) {
  if (!report) return { label: 'Removing steps.', fraction: 0 };
  const { search, steps, progress } = report;
  if (!search) {
    return { label: `Removing steps: down to ${count(steps.length, 'step')}.`, fraction: progress };
  }
  const none = `none found up to depth ${search.depth}`;
  return {
    label: `Searching for a shorter run: ${none} (${formatNumber(search.states)} states).`,
    fraction: null,
  };
}
