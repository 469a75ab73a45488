/** Specs for step-by-step runs, which follow a list of steps instead of the clock. */
import { canAccompanySteps } from '../kernel/schedule/interventions.ts';
import type { Intervention, Step, Steps } from '../kernel/schedule/interventions.ts';
import { isModelId } from './model-id.ts';
import { withoutEdits, type RunSpec } from './spec.ts';

/**
 * Returns the spec with these steps in place of its interventions. Draws and crashes in the middle
 * of a step are kept, because no step can express them. Node starts without decisions are dropped.
 * A lesson's minimal model has no parameters, so they are cleared for it, like the spec's end. A
 * standalone model keeps its size, and a run that is already in a model keeps its fixed values.
 */
export function withSteps(
  spec: RunSpec,
  steps: readonly Step[],
  options: Pick<Steps, 'smallest' | 'goesOn' | 'loop'> = {},
): RunSpec {
  const stepsWithoutStarts = steps.filter((step) => !isPlainStart(step));
  const keepsParameters =
    !options.smallest || isModelId(spec.scenario) || findSteps(spec)?.smallest;
  return {
    ...(options.smallest ? withoutEdits(spec) : spec),
    parameters: keepsParameters ? spec.parameters : {},
    interventions: [
      { ...options, do: 'steps', steps: stepsWithoutStarts },
      ...spec.interventions.filter(canAccompanySteps),
    ],
  };
}

/** True for the start of a node that decides nothing in it. Every run begins with these. */
export function isPlainStart(step: Step): boolean {
  return isStart(step) && step.choices === undefined && step.crashAt === undefined;
}

export function isStart(step: Step): boolean {
  return 'take' in step && /^start [^>/]*$/.test(step.take);
}

/** Returns null for a timed run. */
export function findSteps(spec: {
  readonly interventions?: readonly Intervention[];
}): Steps | null {
  return spec.interventions?.find((one) => one.do === 'steps') ?? null;
}

/** True if the step is a fault, or forces a delivery outcome or a time. */
export function isPerturbed(step: Step): boolean {
  return 'fault' in step || 'fate' in step || 'at' in step || 'crashAt' in step;
}
