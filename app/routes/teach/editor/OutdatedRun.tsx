/** Warns a teacher who has added a link from before its lesson was corrected. */
import { useEffect, useState } from 'react';
import type { CorrectionReport } from '../../../../sim-core/run/corrections/explain-correction.ts';
import { parseLink } from '../../../../sim-core/spec/schema.ts';
import { resolveLink } from '../../../model/run/resolve-link.ts';
import { MayDiffer } from '../../../panels/notices/MayDiffer.tsx';
import { RUN_CARDS } from '../../../session/courses/targets.ts';
import { reportPageError } from '../../../ui/failures/page-error.ts';
import { requestCorrection } from '../../../session/client.ts';
import styles from '../parts/teach.module.css';

export function OutdatedRun({ link }: { readonly link: string }) {
  const [correction, setCorrection] = useState<CorrectionReport | null>(null);
  useEffect(() => {
    const parsed = parseLink(link);
    const resolved = parsed.ok ? resolveLink(parsed.value, RUN_CARDS) : parsed;
    if (!resolved.ok) return undefined;
    const question = requestCorrection(resolved.value.link);
    question.answer.then(
      (answer) => setCorrection(answer.ok ? answer.value : null),
      reportPageError,
    );
    return () => question.stop();
  }, [link]);
  if (!correction) return null;
  const { advice, offer, claims } = correction;
  // The same fingerprint does not show whether the link is older than a corrected claim.
  if (claims) return <MayDiffer correction={correction} subject="A verdict of the added step" />;
  return (
    <p role="status" className={styles['notice']}>
      {`The step was added, but its lesson was corrected after the link was made. ${advice} `}
      {offer && <a href={offer.link}>{`Open seed ${offer.seed}`}</a>}
    </p>
  );
}
