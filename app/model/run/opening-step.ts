/**
 * The step on which a link opens. A link that names no view opens on the overview, unless the
 * overview is crowded. It then opens on the step that decides the outcome.
 */
import type { LinkView } from '../../../sim-core/spec/link.ts';
import { getFigure, type FigureSource } from '../figure/figure.ts';
import { getStorySteps, type Step } from '../figure/steps.ts';
import { isMarked } from '../text/tone.ts';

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

export function isCrowded({ trace }: FigureSource): boolean {
  return getFigure(trace)?.isCrowded === true;
}

/** Returns the first violation, or else the end of the witness, or else the last step. */
export function findDecidingStep(run: FigureSource): number | null {
  const steps = getStorySteps(run);
  const [worst] = run.verdicts;
  const end = worst && worst.tone !== 'holds' && isMarked(worst) ? worst.witness.at(-1) : undefined;
  // A counterexample's step comes before its effects.
  const findStepAt = (last: number): Step | undefined =>
    run.trace.data.isStepwise
      ? steps.findLast(({ event }) => event <= last)
      : steps.find(({ event }) => event >= last);
  const step =
    steps.find(({ isViolation }) => isViolation) ??
    (end === undefined ? undefined : findStepAt(end)) ??
    steps.at(-1);
  return step?.number ?? null;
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
