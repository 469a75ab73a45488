/** Numbered steps. The story, the diagram and Present all number a run's beats in this way. */
import type { LocatedBeat } from '../../../sim-core/run/display/display-run.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { DisplayVerdict } from '../text/tone.ts';
import { findMarkedEvent } from '../../../sim-core/run/story/marked-event.ts';

export interface Step extends LocatedBeat {
  /** From 1, in the order of events. */
  readonly number: number;
  /** True if the step states a violation, or else is where a violated claim's witness ends. */
  readonly isViolation: boolean;
  /** Set on a step of a long counterexample that has no caption. Its number is not shown. */
  readonly isMinor?: true;
}

interface StepSource {
  readonly trace: Trace;
  readonly beats: readonly LocatedBeat[];
  readonly verdicts: readonly DisplayVerdict[];
}

/** A longer counterexample numbers only its captioned steps. */
const MAX_NUMBERED = 16;

const cache = new WeakMap<StepSource, readonly Step[]>();

/** Returns this run's numbered steps. Several may be at one event. */
export function getStorySteps(run: StepSource): readonly Step[] {
  return memoize(cache, run, () => listSteps(run));
}

/** Returns the story's remark about the whole run, which follows the steps. */
export function findConclusion({ beats }: Pick<StepSource, 'beats'>): LocatedBeat | undefined {
  return beats.find(({ event }) => event < 0);
}

/** Returns the beats that occur in the run. Beats at one event keep the lesson's order. */
export function listSteps(run: StepSource): readonly Step[] {
  const violated = run.verdicts.filter(({ tone }) => tone === 'violated');
  const untold = violated.filter(({ claim }) => !run.beats.some((beat) => beat.claim === claim));
  const harms = untold
    .map((verdict) => findMarkedEvent(run.trace, verdict))
    // A witness may end where a partition heals, which is not the harm.
    .filter((event) => event >= 0 && run.trace.lane(event) >= 0);
  const hasOnlyLiveness = untold.every(({ kind }) => kind === 'eventually');
  const steps = run.beats
    .filter(({ event }) => event >= 0)
    .sort((a, b) => a.event - b.event)
    .map((beat, i, all) => {
      const next = all[i + 1];
      // A witness may also end at the cause: the first step, or a fault.
      const isFault = run.trace.kind(beat.event) === 'crash';
      const isCause = !beat.isAboutClaim && next !== undefined && (i === 0 || isFault);
      // The witness of something that never happens is no harm in itself.
      const isBystander = beat.authored === undefined && (hasOnlyLiveness || beat.isAboutClaim);
      const isHarm = harms.includes(beat.event) && next?.event !== beat.event;
      const isStated = violated.some(({ claim }) => claim === beat.claim);
      return {
        ...beat,
        number: i + 1,
        isViolation: isStated || (isHarm && !isBystander && !isCause),
      };
    });
  const isLong = run.trace.data.isStepwise && steps.length > MAX_NUMBERED;
  return isLong ? markMinorSteps(steps, run.verdicts) : steps;
}

/**
 * The other steps keep their numbers, by which links, verdicts and the terminal refer to them. A
 * livelock's verdict names both ends of its loop.
 */
function markMinorSteps(steps: readonly Step[], verdicts: StepSource['verdicts']): Step[] {
  const loop = verdicts.find(({ lasso }) => lasso)?.lasso;
  const ends = [loop && steps.find(({ event }) => event >= loop.from), steps.at(-1)];
  return steps.map((step) => {
    const isNumbered = step.label !== undefined || step.isViolation || ends.includes(step);
    return isNumbered ? step : { ...step, isMinor: true };
  });
}

/** A frame of a long story has more steps than a reader takes in at once. */
const MAX_TOLD = 2;

/** Returns the steps whose sentences stand for a frame. */
export function pickToldSteps(steps: readonly Step[]): readonly Step[] {
  if (steps.length <= MAX_TOLD) return steps;
  const captioned = steps.filter(({ label }) => label !== undefined);
  return captioned.length > 0 ? captioned.slice(-MAX_TOLD) : steps.slice(-1);
}
