/**
 * Previous run. Compares the run before the user's last edit with the current one, and caches the
 * result.
 */
import { count as counted } from '../../../sim-core/base/text/format.ts';
import { isShown } from '../../model/axis/steps.ts';
import { ABSENT, compareRuns, SAME, type Comparison } from '../../model/run/comparison.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import type { DisplayVerdict } from '../../model/text/tone.ts';
import type { PreviousRun } from '../../timeline/plot/drawing.ts';

export interface PreviousRunDiff {
  readonly previousRun: PreviousRun;
  readonly comparison: Comparison;
}

/** Returns a summary such as "12 events and 1 verdict differ from before". */
export function describeDifferences(previous: OpenRun, run: OpenRun, showAll: boolean): string {
  const { differsA, differsB } = compareWithPrevious(previous, run).comparison;
  const removed = differsA.reduce((count, status, event) => {
    return count + Number(status === ABSENT && isShown(previous.trace.kind(event), showAll));
  }, 0);
  const events = differsB.reduce((count, status, event) => {
    return count + Number(status !== SAME && isShown(run.trace.kind(event), showAll));
  }, removed);
  const verdicts = findChangedVerdicts(previous, run).length;
  const parts = [
    ...(events > 0 ? [counted(events, 'event')] : []),
    ...(verdicts > 0 ? [counted(verdicts, 'verdict')] : []),
  ];
  if (parts.length === 0) return 'Nothing differs from before';
  return `${parts.join(' and ')} ${events + verdicts === 1 ? 'differs' : 'differ'} from before`;
}

/** Returns the verdicts of the new run whose outcome has changed. */
export function findChangedVerdicts(previous: OpenRun, run: OpenRun): readonly DisplayVerdict[] {
  return run.verdicts.filter(({ claim, outcome }) => {
    const previousVerdict = previous.verdicts.find((one) => one.claim === claim);
    return previousVerdict !== undefined && previousVerdict.outcome !== outcome;
  });
}

/** Keyed by the current run, which has one previous run at a time. */
const cache = new WeakMap<OpenRun, { readonly left: OpenRun; readonly before: PreviousRunDiff }>();

export function compareWithPrevious(previous: OpenRun, run: OpenRun): PreviousRunDiff {
  const cached = cache.get(run);
  if (cached?.left === previous) return cached.before;
  const comparison = compareRuns(previous.trace, run.trace);
  const previousRun = {
    trace: previous.trace,
    spans: previous.spans,
    differs: comparison.differsA,
  };
  const before = { previousRun, comparison };
  cache.set(run, { left: previous, before });
  return before;
}
