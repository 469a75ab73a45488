/** Earlier releases, and the test of whether a correction can apply to one of their links. */
import type { RunSpec } from '../spec/spec.ts';
import type { Correction, FormerLesson } from './correction.ts';
import type { Scenario } from './scenario.ts';

/** Features that identify a link as coming from a release, apart from its fingerprint. */
interface Release {
  /** The number of releases before this one. Links record it since 0.4.0 (`spec/stamp.ts`). */
  readonly revision: number;
  /** True if the release had no step-by-step runs. */
  readonly lacksSteps?: true;
}

export const RELEASES: Readonly<Record<string, Release>> = {
  '0.3.0': { revision: 3 },
  '0.2.0': { revision: 2 },
  '45537a2': { revision: 0, lacksSteps: true },
};

/** Finds the corrections that can apply to a spec. Checking their `events` requires a run. */
export function findCorrections(scenario: Scenario, spec: RunSpec): readonly Correction[] {
  const { variant, parameters } = spec;
  const corrections = scenario.family?.corrections ?? [];
  return corrections.filter(({ after, lessons, variants, above, isEdited, edit }) => {
    if (isEdited && spec.interventions.length === 0) return false;
    if (edit && !spec.interventions.some((one) => one.do === edit)) return false;
    if (!lessons.includes(spec.scenario) || (variants && !variants.includes(variant))) return false;
    if (above && !(Number(parameters[above[0]]) > above[1])) return false;
    const lacks = findFormerLesson(scenario, after)?.lacks ?? [];
    return !lacks.some((name) => name === variant || Object.hasOwn(parameters, name));
  });
}

export function findFormerLesson(
  { family, lesson }: Scenario,
  release: string,
): FormerLesson | undefined {
  return family?.formerLessons?.find((one) => one.release === release && one.lesson === lesson.id);
}
