/** Subject of the Explore page: a run and one of its claims. */
import { assert } from '../../../sim-core/base/assert.ts';
import { writeLink, type LinkView } from '../../../sim-core/spec/link.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { CURRENT_STAMP } from '../../../sim-core/spec/stamp.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { findMainClaim } from '../../model/run/race-rates.ts';
import { findFailedClaim } from '../../model/run/race.ts';
import type { DisplayVerdict } from '../../model/text/tone.ts';

export interface ExploreTarget {
  readonly run: OpenRun;
  /** This run's verdict on the selected claim. */
  readonly verdict: DisplayVerdict;
}

/** Returns the verdicts of the lesson's claims in the lesson's order, without `run-is-bounded`. */
export function getLessonVerdicts({ lesson, verdicts }: OpenRun): readonly DisplayVerdict[] {
  return lesson.claims.flatMap(({ name }) => verdicts.filter(({ claim }) => claim === name));
}

/**
 * @param requested the user's choice. Defaults to a claim that the run violates, then to
 *   the claim at stake in its variant, then to one at stake in another variant.
 */
export function selectVerdict(run: OpenRun, requested: string | null): DisplayVerdict {
  const { lesson, variant } = run;
  const verdicts = getLessonVerdicts(run);
  const variants = [variant, ...lesson.variants];
  const stakes =
    run.spec.code !== undefined
      ? listUserStakes(run)
      : variants.map((one) => findMainClaim(lesson, one));
  const failed = findFailedClaim(run) ?? verdicts.find(({ lasso }) => lasso)?.claim;
  const [verdict = verdicts[0]] = [requested, failed, ...stakes].flatMap((name) =>
    verdicts.filter(({ claim }) => claim === name),
  );
  assert(verdict !== undefined, 'a variant must have at least one claim');
  return verdict;
}

/** Lists the claims of a user's protocol that a variant breaks, and then its other guarantees. */
function listUserStakes({ lesson, variant, verdicts }: OpenRun): string[] {
  const claims = verdicts.filter(({ isObservation }) => !isObservation).map(({ claim }) => claim);
  const broken = [variant, ...lesson.variants].flatMap(({ expect }) =>
    claims.filter((claim) => (expect[claim]?.is ?? 'holds') !== 'holds'),
  );
  return [...broken, ...claims];
}

/** Returns an `href` that opens a run in the lab. */
export function labLink(spec: RunSpec, view: LinkView = {}): string {
  return writeLink({ spec, view, ...CURRENT_STAMP });
}
