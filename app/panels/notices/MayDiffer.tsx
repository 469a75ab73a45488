/** The line under the verdict of an older link, if a correction may have changed its result. */
import type { CorrectionReport } from '../../../sim-core/run/corrections/explain-correction.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import styles from './banners.module.css';

interface MayDifferProps {
  readonly correction: CorrectionReport;
  readonly subject?: string;
}

export function MayDiffer({ correction, subject = 'A verdict' }: MayDifferProps) {
  const { sentence, advice, claims, offer } = correction;
  return (
    <details className={styles['quiet']}>
      <summary>{`${claims ? subject : 'The run'} may differ from an earlier release`}</summary>
      <p>
        <SafeText text={`${sentence} ${advice}`} />{' '}
        {offer && <a href={offer.link}>{`Open seed ${offer.seed}`}</a>}
      </p>
    </details>
  );
}
