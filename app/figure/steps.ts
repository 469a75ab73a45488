/** Numbered steps. The story, the diagram and Present all number a run's beats in this way. */
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { DisplayVerdict } from '../text/tone.ts';
import type { LocatedBeat } from '../worker/messages.ts';

export interface Step extends LocatedBeat {
  /** From 1, in the order of events. */
  readonly number: number;
  /** True for the last step at the event of a node at which a violated claim's witness ends. */
  readonly isViolation: boolean;
}

/** Returns the beats that occur in the run. Beats at one event keep the lesson's order. */
export function listSteps(run: {
  readonly trace: Trace;
  readonly beats: readonly LocatedBeat[];
  readonly verdicts: readonly DisplayVerdict[];
}): readonly Step[] {
  const violations = run.verdicts
    .filter(({ tone }) => tone === 'violated')
    .flatMap(({ witness }) => witness.slice(-1))
    // A witness may end where a partition heals, which is not the harm.
    .filter((event) => run.trace.lane(event) >= 0);
  return run.beats
    .filter(({ event }) => event >= 0)
    .sort((a, b) => a.event - b.event)
    .map((beat, i, all) => {
      const isViolation = violations.includes(beat.event) && all[i + 1]?.event !== beat.event;
      return { ...beat, number: i + 1, isViolation };
    });
}
