/**
 * Previous run. Compares the run before the user's last edit with the current one, and caches the
 * result.
 */
import { useStore } from 'zustand';
import { count as counted } from '../../sim-core/base/numbers-in-words.ts';
import { isShown } from '../axis/steps.ts';
import { ABSENT, compareRuns, SAME, type Comparison } from '../run/comparison.ts';
import { current } from '../session/current.ts';
import type { OpenRun } from '../run/open-run.ts';
import type { ToldVerdict } from '../words/tone.ts';
import type { Ghost } from '../timeline/sheet/drawing.ts';

export interface Before {
  readonly ghost: Ghost;
  readonly comparison: Comparison;
}

/**
 * Returns null if the edit changed nothing, so that there is no previous run to overlay.
 * @param run null to disable the overlay
 */
export function useBefore(run: OpenRun | null): Before | null {
  const left = useStore(current, (state) => state.previousRun);
  const before = left && run && beforeOf(left, run);
  return before?.comparison.first ? before : null;
}

/** Returns a summary such as "12 events and 1 verdict differ from before". */
export function differWords(left: OpenRun, run: OpenRun, all: boolean): string {
  const { differsA, differsB } = beforeOf(left, run).comparison;
  const gone = differsA.reduce((count, how, event) => {
    return count + Number(how === ABSENT && isShown(left.trace.kind(event), all));
  }, 0);
  const events = differsB.reduce((count, how, event) => {
    return count + Number(how !== SAME && isShown(run.trace.kind(event), all));
  }, gone);
  const verdicts = turnedVerdicts(left, run).length;
  const parts = [
    ...(events > 0 ? [counted(events, 'event')] : []),
    ...(verdicts > 0 ? [counted(verdicts, 'verdict')] : []),
  ];
  if (parts.length === 0) return 'Nothing differs from before';
  return `${parts.join(' and ')} ${events + verdicts === 1 ? 'differs' : 'differ'} from before`;
}

/** Returns the verdicts of the new run whose outcome has changed. */
export function turnedVerdicts(left: OpenRun, run: OpenRun): readonly ToldVerdict[] {
  return run.verdicts.filter(({ claim, outcome }) => {
    const was = left.verdicts.find((one) => one.claim === claim);
    return was !== undefined && was.outcome !== outcome;
  });
}

/** Keyed by the current run, which has one previous run at a time. */
const known = new WeakMap<OpenRun, { readonly left: OpenRun; readonly before: Before }>();

function beforeOf(left: OpenRun, run: OpenRun): Before {
  const kept = known.get(run);
  if (kept?.left === left) return kept.before;
  const comparison = compareRuns(left.trace, run.trace);
  const ghost = { trace: left.trace, spans: left.spans, differs: comparison.differsA };
  const before = { ghost, comparison };
  known.set(run, { left, before });
  return before;
}
