/**
 * Race detection for lessons. Decides whether a run shows the behaviour that its lesson is about.
 */
import type { ClaimWords, Verdict } from '../../sim-core/checkers/claim.ts';
import type { Lesson, Variant } from '../../sim-core/run/lesson.ts';
import { claimAtStake } from './shares.ts';
import type { BeatFound } from '../worker/messages.ts';
import type { OpenRun } from './open-run.ts';

interface Judged {
  readonly lesson: Lesson;
  readonly variant: Variant;
  readonly verdicts: readonly Verdict[];
  readonly beats: readonly BeatFound[];
}

/** True if the race occurred. If no claim depends on the seed, true once the story has begun. */
export function hasStruck({ lesson, variant, verdicts, beats }: Judged): boolean {
  const race = raceIn(lesson, variant);
  if (race.length === 0) return beats.some(({ event }) => event >= 0);
  return race.some(({ name, conflict }) => {
    const strikes = conflict?.when ?? 'violated';
    return verdicts.some(({ claim, outcome }) => claim === name && outcome === strikes);
  });
}

/**
 * Returns the lesson's closing sentence for a run in which the race did not occur, or else null.
 * Also returns null after an edit, because the lesson's explanation may no longer apply.
 */
export function whySpared(run: Judged & Pick<OpenRun, 'spec'>): string | null {
  const isChanged = run.spec.interventions.length > 0;
  return isChanged || hasStruck(run) ? null : (run.variant.otherwise ?? null);
}

/** Returns the safety claims that depend on the seed or, if there are none, all claims that do. */
function raceIn({ claims }: Lesson, { expect }: Variant): readonly ClaimWords[] {
  const byLuck = claims.filter(({ name }) => expect[name]?.is === 'sometimes');
  const harm = byLuck.filter(({ kind }) => kind !== 'eventually');
  return harm.length > 0 ? harm : byLuck;
}

/** Returns the most severe of the lesson's claims that the run violates, or null. */
export function failedClaim({ lesson, verdicts }: OpenRun): string | null {
  const listed = lesson.claims.map(({ name }) => name);
  const failed = verdicts.find(({ claim, tone }) => tone === 'violated' && listed.includes(claim));
  return failed?.claim ?? null;
}

/** Returns the violations of claims that should hold in every run. Only edits can cause them. */
export function brokenPromises({
  variant,
  verdicts,
}: Pick<Judged, 'variant' | 'verdicts'>): readonly Verdict[] {
  return verdicts.filter(({ claim, outcome }) => {
    return outcome === 'violated' && variant.expect[claim]?.is === 'holds';
  });
}

/**
 * Returns a variant without this race for comparison, or null if this variant has no race. A
 * variant that violates a different claim is the last resort.
 */
export function sparedVariant({ lesson, variant }: Pick<Judged, 'lesson' | 'variant'>) {
  const stake = claimAtStake(lesson, variant);
  if (stake === null) return null;
  const spared = lesson.variants.filter(({ expect }) => expect[stake]?.is === 'holds');
  return spared.find((one) => claimAtStake(lesson, one) === null) ?? spared[0] ?? null;
}
