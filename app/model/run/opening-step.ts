/**
 * The step on which a link opens. A link that names no view opens on the overview, unless the
 * overview is crowded. It then opens on the step that decides the outcome.
 */
import type { LinkView } from '../../../sim-core/spec/link.ts';
import { getFigure, type FigureSource } from '../figure/figure.ts';
import { getStorySteps, type Step } from '../figure/steps.ts';
import { isMarked } from '../text/tone.ts';
import { isPhone } from '../../ui/page/phone.ts';

/** The step by which a link names the overview. */
export const OVERVIEW = 0;

/** Returns the step to show for a link's step field. Null is the overview. */
export function readStep(run: FigureSource, linked: number | undefined): number | null {
  if (linked === undefined) return isCrowded(run) ? findDecidingStep(run) : null;
  return linked === OVERVIEW ? null : linked;
}

/** Returns the step field that opens this step again. */
export function writeStep(run: FigureSource, step: number | null): number | undefined {
  return step ?? (isCrowded(run) ? OVERVIEW : undefined);
}

/** A phone's diagram and each of two compared ones are crowded above this load. */
const MAX_SMALL_LOAD = 42;

export function isCrowded({ trace }: FigureSource, isSmall = isPhone()): boolean {
  const figure = getFigure(trace);
  return figure?.isCrowded === true || (isSmall && (figure?.load ?? 0) > MAX_SMALL_LOAD);
}

/** Returns the step of a race, or else the first violation, the witness's end or the last step. */
export function findDecidingStep(run: FigureSource): number | null {
  const steps = getStorySteps(run);
  const race = getFigure(run.trace)?.race;
  const request = (race?.kind === 'too early' ? race.first : race?.second) ?? Infinity;
  const step =
    steps.find(({ event }) => event >= request) ??
    steps.find(({ isViolation }) => isViolation) ??
    findWitnessEnd(run, steps) ??
    steps.at(-1);
  return step?.number ?? null;
}

function findWitnessEnd(
  { trace, verdicts: [worst] }: FigureSource,
  steps: readonly Step[],
): Step | undefined {
  const end = worst && worst.tone !== 'holds' && isMarked(worst) ? worst.witness.at(-1) : undefined;
  if (end === undefined) return undefined;
  // A witness may end where a partition heals, which is after the harm.
  if (trace.lane(end) < 0) return steps.findLast(({ event }) => event < end);
  // A counterexample's step comes before its effects.
  if (trace.data.isStepwise) return steps.findLast(({ event }) => event <= end);
  return steps.find(({ event }) => event >= end);
}

/** The fields that choose a run or a screen, and say nothing about its figure. */
const RUN_FIELDS: ReadonlySet<string> = new Set<keyof LinkView>([
  'ask',
  'stage',
  'shownVariant',
  'shownSeed',
  'shownOutcome',
  'screen',
  'against',
  'embed',
  'theme',
]);

/** True if a link leaves the choice of the view to the page. */
export function namesNoView(view: LinkView): boolean {
  // The Story axis is the default, and that of every step.
  const fields = Object.keys(view).filter((field) => field !== 'axis' || view.axis !== 'story');
  return !view.against?.apart && fields.every((field) => RUN_FIELDS.has(field));
}
