/**
 * Race detection for lessons. Decides whether a run shows the behaviour that its lesson is about.
 */
import type { ClaimInfo, Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import type { Lesson, Variant } from '../../../sim-core/lesson/lesson.ts';
import { isObservationIn } from '../../../sim-core/lesson/observation.ts';
import { isLiveId } from '../../../sim-core/lesson/live.ts';
import { isModelId } from '../../../sim-core/spec/model-id.ts';
import type { LocatedBeat } from '../../../sim-core/run/display/display-run.ts';
import { PROTOCOL_ID } from '../../../sim-core/spec/protocol-link.ts';
import type { OpenRun } from './open-run.ts';

interface CheckedRun {
  readonly lesson: Lesson;
  readonly variant: Variant;
  readonly verdicts: readonly Verdict[];
  readonly beats: readonly LocatedBeat[];
}

/** False for a user's protocol, a model and a live cluster, which have no written story. */
export function hasStory({ id }: Pick<Lesson, 'id'>): boolean {
  return id !== PROTOCOL_ID && !isModelId(id) && !isLiveId(id);
}

/**
 * True if the race occurred. If no claim depends on the seed, the story's steps decide. In a user's
 * protocol or a model, any violation counts.
 */
export function hasRaceOccurred({ lesson, variant, verdicts, beats }: CheckedRun): boolean {
  if (!hasStory(lesson)) {
    return verdicts.some(
      ({ claim, outcome, code }) =>
        outcome === 'violated' && !isObservationIn(lesson, variant, claim, code),
    );
  }
  const race = findRaceClaims(lesson, variant);
  if (race.length === 0) return beats.some(({ showsRace }) => showsRace);
  return race.some(({ name, conflict }) => {
    const raceOutcome = conflict?.when ?? 'violated';
    return verdicts.some(({ claim, outcome }) => claim === name && outcome === raceOutcome);
  });
}

/**
 * Returns the lesson's closing sentence for a run in which the race did not occur, or else null.
 * Also returns null after an edit, because the lesson's explanation may no longer apply.
 */
export function explainNoRace(run: CheckedRun & Pick<OpenRun, 'spec'>): string | null {
  const isChanged = run.spec.interventions.length > 0;
  return isChanged || hasRaceOccurred(run) ? null : (run.variant.otherwise ?? null);
}

/** Returns the seed-dependent safety claims or, if there are none, all seed-dependent claims. */
function findRaceClaims({ claims }: Lesson, { expect }: Variant): readonly ClaimInfo[] {
  const seedDependent = claims.filter(({ name }) => expect[name]?.is === 'sometimes');
  const safety = seedDependent.filter(({ kind }) => kind !== 'eventually');
  return safety.length > 0 ? safety : seedDependent;
}

/** Returns the most severe of the lesson's claims that the run violates, unless by a lasso. */
export function findFailedClaim({ lesson, verdicts }: OpenRun): string | null {
  const listed = lesson.claims.map(({ name }) => name);
  const failed = verdicts.find(
    ({ claim, tone, lasso }) => tone === 'violated' && listed.includes(claim) && !lasso,
  );
  return failed?.claim ?? null;
}

/**
 * Returns the violations of claims that should hold in every run. Only edits can cause such a
 * violation.
 */
export function findUnexpectedViolations({
  variant,
  verdicts,
}: Pick<CheckedRun, 'variant' | 'verdicts'>): readonly Verdict[] {
  return verdicts.filter(({ claim, outcome, lasso }) => {
    return outcome === 'violated' && !lasso && variant.expect[claim]?.is === 'holds';
  });
}

export interface OfferedFix {
  /** Null if the lesson has no fixed variant. */
  readonly variant: Variant | null;
  readonly text: string;
  readonly seed: number;
}

/** Returns the lesson's fix, or null if it names none or the run is fixed already. */
export function findFix({ lesson, variant, spec }: OpenRun): OfferedFix | null {
  const { fix } = lesson;
  if (!fix || variant.kind === 'fixed') return null;
  // The fix's own seed replaces only the lesson's seed, not one that a user has chosen.
  const seed = spec.seed === lesson.seed ? (fix.seed ?? spec.seed) : spec.seed;
  return {
    variant: lesson.variants.find(({ id }) => id === (variant.fix ?? fix.variant)) ?? null,
    text: fix.text,
    seed,
  };
}
