/** Numbered steps. The story, the diagram and Present all number a run's beats in this way. */
import type { LocatedBeat } from '../../../sim-core/run/display-run.ts';
import { isLeftOpen } from '../../../sim-core/trace/event.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { DisplayVerdict } from '../text/tone.ts';

export interface Step extends LocatedBeat {
  /** From 1, in the order of events. */
  readonly number: number;
  /** True if the step shows the harm: a violated claim's witness ends at its event. */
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
  const violations = run.verdicts
    .filter(({ tone }) => tone === 'violated')
    .flatMap(({ witness }) => witness.slice(-1))
    // A witness may end where a partition heals, which is not the harm.
    .filter((event) => run.trace.lane(event) >= 0);
  const hasOnlyLiveness = run.verdicts.every(({ tone, kind }) => {
    return tone !== 'violated' || kind === 'eventually';
  });
  return run.beats
    .filter(({ event }) => event >= 0)
    .sort((a, b) => a.event - b.event)
    .map((beat, i, all) => {
      const next = all[i + 1];
      // A witness may also end at the cause: the first step, or a fault.
      const isFault = run.trace.kind(beat.event) === 'crash';
      const isCause = !beat.isAboutClaim && next !== undefined && (i === 0 || isFault);
      // A counterexample's beat is at its step's first event, and the witness ends within the step.
      const isHarm =
        violations.includes(beat.event) ||
        (beat.isAboutClaim === true && violations.some((one) => isOpenEnd(run.trace, beat, one))) ||
        (run.trace.data.isStepwise === true && beat.isAboutClaim === true && violations.length > 0);
      // The witness of something that never happens is no harm in itself.
      const isBystander = !beat.isAboutClaim && beat.authored === undefined && hasOnlyLiveness;
      const here = all.filter(({ event }) => event === beat.event);
      const isChosen = beat === (here.find(({ isAboutClaim }) => isAboutClaim) ?? here.at(-1));
      const isViolation = isHarm && !isBystander && isChosen && !isCause;
      return { ...beat, number: i + 1, isViolation };
    });
}

/** True if the beat is where the run ends, and the call that began at `begin` is still open. */
function isOpenEnd(trace: Trace, beat: LocatedBeat, begin: number): boolean {
  const [call, end] = [trace.event(begin), trace.event(beat.event)];
  return call.kind === 'begin' && isLeftOpen(end) && end.node === call.node && end.n === call.n;
}
