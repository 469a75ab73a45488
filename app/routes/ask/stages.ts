/** Moves between a lesson's stages. Each move gets a history entry, and opens on the first step. */
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { getFrames } from '../../model/figure/frames/frames.ts';
import type { ExampleRun, QuestionState } from '../../model/run/question-state.ts';
import { getExampleSpec, getVariantSpec, type Example } from '../../model/run/stage.ts';
import { arriveAtQuestion, arriveAtStep, storeEntryAnswer } from '../../session/asking.ts';
import type { StageArrival } from '../../session/asking.ts';
import { current } from '../../session/current.ts';
import { keepPinned, player } from '../../session/player.ts';
import { cancelRequests, notifyNavigated, requestExample } from '../../session/visit.ts';
import { prefersReducedMotion } from '../../ui/page/motion.ts';

/** Opens the question, after “How it works” or for a presenter who went too far. */
export function showQuestion(asking: QuestionState): void {
  const open = { ...asking, given: null, isRevealed: false, example: null };
  enter(open, arriveAtQuestion(open, prefersReducedMotion()));
}

/** Shows the question's own run. */
export function showAnswer(asking: QuestionState): void {
  showExample(asking, null);
}

/** Returns from the fix to the overview that led to it. */
export function returnToAnswer(asking: QuestionState): void {
  const answer = { ...asking, example: null };
  enter(answer, arriveAtStep(answer, null));
}

/** Shows the question's variant with another seed, or with the steps that a search found. */
export function showOutcome(asking: QuestionState, example: Example): void {
  if (example.seed === asking.whole.spec.seed && !example.interventions) showAnswer(asking);
  else void loadExample(asking, 'outcome', getExampleSpec(asking.whole, example));
}

/** Shows a variant, by default the fix. */
export function showVariant(asking: QuestionState, variant?: string): void {
  void loadExample(asking, 'variant', getVariantSpec(asking.whole, variant));
}

export function loadExample(
  asking: QuestionState,
  shows: ExampleRun['shows'],
  spec: RunSpec,
): Promise<void> {
  return requestExample(shows, spec, (example) => showExample(asking, example));
}

/** Shows a frame of the stage's run, or with null its overview. */
export function showStageStep(asking: QuestionState, step: number | null): void {
  player.setState(keepPinned(() => arriveAtStep(asking, step).player));
}

/** Opens the full lab, on the overview of the run on the screen. */
export function openInLab(asking: QuestionState): void {
  enter(null, arriveAtStep(asking, null));
}

function showExample(asking: QuestionState, example: ExampleRun | null): void {
  const shown = { ...asking, isRevealed: true, example };
  // A fix that is left to the student has no steps of its own.
  const isLeft = example?.shows === 'variant' && asking.whole.lesson.assignment !== undefined;
  const hasSteps = !isLeft && getFrames((example ?? asking).whole).length > 0;
  enter(shown, arriveAtStep(shown, hasSteps ? 1 : null));
}

function enter(asking: QuestionState | null, { run, player: arrived }: StageArrival): void {
  cancelRequests();
  // Update the player first, so that its state never refers to a different run than the one shown.
  player.setState(arrived);
  current.setState({ run, asking, pending: null });
  notifyNavigated();
  if (asking) storeEntryAnswer(asking);
}
