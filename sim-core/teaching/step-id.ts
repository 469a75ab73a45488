/**
 * Ids of a course's built-in lessons and challenges. A step without an `id` has one that is derived
 * from its question, so that moving the step or editing its note keeps its answers.
 */
import { Hash64 } from '../base/hash.ts';
import { canonical, type LooseJson } from '../base/json.ts';
import { isView, type BuiltInStep, type Step } from './pack.ts';

export function isBuiltInStep(step: Step): step is BuiltInStep {
  return 'lesson' in step || 'challenge' in step;
}

export function getStepId(step: BuiltInStep): string {
  if (step.id !== undefined) return step.id;
  if ('challenge' in step) return deriveId([step.challenge]);
  const { lesson, variant, seed, parameters = {} } = step;
  return deriveId([lesson, variant, seed, parameters, isView(step)]);
}

/** Gives every built-in step an `id`, which then survives corrections of the step. */
export function withStepIds(steps: readonly Step[]): readonly Step[] {
  const taken = new Set(steps.map((step) => (isBuiltInStep(step) ? step.id : undefined)));
  return steps.map((step) => {
    if (!isBuiltInStep(step) || step.id !== undefined) return step;
    const derived = getStepId(step);
    let id = derived;
    for (let copy = 2; taken.has(id); copy++) id = `${derived}-${copy}`;
    taken.add(id);
    return { ...step, id };
  });
}

/** Stored answers contain these ids, so the function must never change. */
export function deriveId(content: LooseJson): string {
  const hash = new Hash64();
  hash.text(canonical(content));
  return hash.digest().slice(0, 8);
}
