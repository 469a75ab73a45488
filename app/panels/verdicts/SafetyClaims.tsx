/** Safety claims that are expected to hold in this variant, each with its coverage. */
import { isVacuous, type Coverage } from '../../../sim-core/lesson/coverage.ts';
import { UntestedIcon } from '../../ui/controls/icons.tsx';
import type { OpenRun } from '../../model/run/open-run.ts';
import controls from '../../ui/style/controls.module.css';
import { formatClaimName } from '../../model/text/claim-text.ts';
import { describeCheckedClaim } from '../../model/text/coverage-text.ts';
import type { DisplayVerdict } from '../../model/text/tone.ts';
import { CoverageIcon } from './CoverageIcon.tsx';
import styles from './nevers.module.css';
import { useCoverage } from './use-coverage.ts';
import { describeCoverageLimits } from '../../../sim-core/lesson/words/describe-budgets.ts';

export interface SafetyClaimsProps {
  readonly run: OpenRun;
  /**
   * Names of the claims to show. A claim is omitted if this run violates it or the variant does not
   * guarantee it.
   */
  readonly claims: readonly string[];
}

export function SafetyClaims({ run, claims }: SafetyClaimsProps) {
  const coverages = useCoverage(run.spec);
  const rows = run.verdicts.flatMap((verdict) => {
    const coverage = claims.includes(verdict.claim) && coverages[verdict.claim];
    return coverage && verdict.outcome !== 'violated' ? [{ verdict, coverage }] : [];
  });
  if (rows.length === 0) return null;
  return (
    <>
      <h3 className={controls['heading']}>Beyond this run</h3>
      {rows.map(({ verdict, coverage }) => (
        <SafetyClaim key={verdict.claim} verdict={verdict} coverage={coverage} />
      ))}
    </>
  );
}

const ON_RECORD =
  'This result was stored by an earlier search. To check the current code, open Explore and ' +
  'use “Model checking”.';

function SafetyClaim({
  verdict,
  coverage,
}: {
  readonly verdict: DisplayVerdict;
  readonly coverage: Coverage;
}) {
  const isSampled = coverage.on === 'seeds';
  const noun = verdict.kind === 'never' ? 'failure' : 'claim';
  const subject = `The ${noun} “${formatClaimName(verdict)}”`;
  if (isVacuous(coverage)) {
    return (
      <details className={styles['never']} data-exercised="false">
        <summary>
          <UntestedIcon />
          <span>
            {`The claim “${formatClaimName(verdict)}” was `}
            <strong>not exercised.</strong> <u>Why?</u>
          </span>
        </summary>
        <p>{describeCoverageLimits(coverage)}</p>
      </details>
    );
  }
  return (
    <details className={styles['never']}>
      <summary>
        <CoverageIcon on={coverage.on} />
        <span>
          {`${subject}${coverage.on === 'depth' ? ':' : ''} `}
          <strong>{describeCheckedClaim(coverage, verdict.kind)}</strong>
          {isSampled ? '. ' : ' in the minimal model (stored result). '}
          <u>{isSampled ? 'Why only sampled?' : 'Show the limits of this check'}</u>
        </span>
      </summary>
      {!isSampled && <p>{ON_RECORD}</p>}
      <p>{describeCoverageLimits(coverage)}</p>
    </details>
  );
}
