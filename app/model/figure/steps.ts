/** Numbered steps. The story, the diagram and Present all number a run's beats in this way. */
import type { LocatedBeat } from '../../../sim-core/run/display-run.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { DisplayVerdict } from '../text/tone.ts';

export interface Step extends LocatedBeat {
  /** From 1, in the order of events. */
  readonly number: number;
  /** True if the step states a violation, or else is where a violated claim's witness ends. */
  readonly isViolation: boolean;
}

interface StepSource {
  readonly trace: Trace;
  readonly beats: readonly LocatedBeat[];
  readonly verdicts: readonly DisplayVerdict[];
}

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
    .flatMap(({ witness }) => witness.slice(-1))
    // A witness may end where a partition heals, which is not the harm.
    .filter((event) => run.trace.lane(event) >= 0);
  const hasOnlyLiveness = untold.every(({ kind }) => kind === 'eventually');
  return run.beats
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
}
