/** Numbered steps. The story, the diagram and Present all number a run's beats in this way. */
import type { DisplayVerdict } from '../text/tone.ts';
import type { LocatedBeat } from '../worker/messages.ts';

export interface Step extends LocatedBeat {
  /** From 1, in the order of events. */
  readonly number: number;
  /** True if a violated claim's witness ends at this step's event. */
  readonly isViolation: boolean;
}

/** Returns the beats that occur in the run. Beats at one event keep the lesson's order. */
export function listSteps(run: {
  readonly beats: readonly LocatedBeat[];
  readonly verdicts: readonly DisplayVerdict[];
}): readonly Step[] {
  const violations = run.verdicts
    .filter(({ tone }) => tone === 'violated')
    .map(({ witness }) => witness.at(-1));
  return run.beats
    .filter(({ event }) => event >= 0)
    .sort((a, b) => a.event - b.event)
    .map((beat, i) => ({ ...beat, number: i + 1, isViolation: violations.includes(beat.event) }));
}
