/** Text for a minimal counterexample: its length, its origin and the progress of the search. */
import { count, formatNumber } from '../../../../sim-core/base/text/format.ts';
import type { MinimizeReport } from '../../../../sim-core/reports/search.ts';
import { findSteps } from '../../../../sim-core/spec/steps.ts';

interface Shrunk {
  readonly report: Pick<MinimizeReport, 'before' | 'keptEvents' | 'isProven' | 'seed' | 'spec'>;
  readonly steps: number;
  /** The seed of the failing run. */
  readonly seed: number;
}

/** @param shrunk null until there is a counterexample */
export function describeLengths(subject: string, events: number, shrunk: Shrunk | null): string {
  const whole = `${subject} has ${formatNumber(events)} events.`;
  if (!shrunk) return `${whole} How many steps are needed?`;
  const { report, steps } = shrunk;
  const before = report.before.steps;
  const origin = describeOrigin(shrunk);
  if (steps >= before && origin === '')
    return `${whole} None of its ${count(before, 'step')} could be removed.`;
  if (steps === 0 && findSteps(report.spec)?.goesOn)
    return `${whole} It needs no fault, and every step keeps its time.`;
  if (steps === 0) return `${whole} It fails before the first step.`;
  if (steps === 1) return `${whole} One step reproduces the result${origin}.`;
  return `${whole} ${NUMBERS[steps - 2] ?? steps}\u00a0steps reproduce the result${origin}.`;
}

/** Returns '' if the counterexample is the failing run with steps removed. */
function describeOrigin({ report, steps, seed }: Shrunk): string {
  if (report.seed !== seed) return ` in another run, with seed ${report.seed}`;
  const isFromSearch = report.isProven && report.keptEvents.length === 0 && steps > 0;
  return isFromSearch ? ' in another run, which model checking found' : '';
}

/** Number words from 2. Digits right after the event count would read as one number. */
const NUMBERS = 'Two Three Four Five Six Seven Eight Nine Ten Eleven Twelve'.split(' ');

export function describeHighlights({ keptEvents }: MinimizeReport): string {
  if (keptEvents.length > 0) return 'The steps that are needed are highlighted.';
  return 'The witness is highlighted.';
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
