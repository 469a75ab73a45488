/** Safety claims that are expected to hold in this variant, each with its coverage. */
import { footingLimits, isVacuous, type Footing } from '../../../sim-core/run/footing.ts';
import { UntestedIcon } from '../../controls/icons.tsx';
import type { OpenRun } from '../../run/open-run.ts';
import controls from '../../style/controls.module.css';
import { nameWords } from '../../words/claim-words.ts';
import { neverWords } from '../../words/never-words.ts';
import type { ToldVerdict } from '../../words/tone.ts';
import { FootingIcon } from './FootingIcon.tsx';
import styles from './nevers.module.css';
import { useFootings } from './use-footings.ts';

export interface NeversProps {
  readonly run: OpenRun;
  /**
   * Claim names. Claims that this run violates or that the variant does not guarantee are omitted.
   */
  readonly claims: readonly string[];
}

export function Nevers({ run, claims }: NeversProps) {
  const footings = useFootings(run.spec);
  const nevers = run.verdicts.flatMap((verdict) => {
    const footing = claims.includes(verdict.claim) && footings[verdict.claim];
    return footing && verdict.outcome !== 'violated' ? [{ verdict, footing }] : [];
  });
  if (nevers.length === 0) return null;
  return (
    <>
      <h3 className={controls['heading']}>Beyond this run</h3>
      {nevers.map(({ verdict, footing }) => (
        <Never key={verdict.claim} verdict={verdict} footing={footing} />
      ))}
    </>
  );
}

const ON_RECORD =
  'This result was stored by an earlier search. To check the current code, open Explore and ' +
  'use “Model checking”.';

function Never({ verdict, footing }: { readonly verdict: ToldVerdict; readonly footing: Footing }) {
  const isSampled = footing.on === 'seeds';
  if (isVacuous(footing)) {
    return (
      <details className={styles['never']} data-exercised="false">
        <summary>
          <UntestedIcon />
          <span>
            {`${nameWords(verdict)}: `}
            <strong>not exercised.</strong> <u>Why?</u>
          </span>
        </summary>
        <p>{footingLimits(footing)}</p>
      </details>
    );
  }
  return (
    <details className={styles['never']}>
      <summary>
        <FootingIcon on={footing.on} />
        <span>
          {`${nameWords(verdict)}: `}
          <strong>{neverWords(footing, verdict.kind)}</strong>
          {isSampled ? '. ' : ' in the minimal model (on record). '}
          <u>{isSampled ? 'Why only sampled?' : 'Within which budgets?'}</u>
        </span>
      </summary>
      {!isSampled && <p>{ON_RECORD}</p>}
      <p>{footingLimits(footing)}</p>
    </details>
  );
}
