/** The banner for a link whose run has changed since it was made. */
import { useStore } from 'zustand';
import type { CorrectionReport } from '../../../sim-core/run/corrections/explain-correction.ts';
import { hasSpec } from '../../model/run/open-run.ts';
import { isOutcomeSecret } from '../../model/run/stage.ts';
import { hidesVerdicts } from '../../session/course.ts';
import { current } from '../../session/current.ts';
import { Dismiss, FEW, renderText } from './banner-parts.tsx';
import { MayDiffer } from './MayDiffer.tsx';
import styles from './banners.module.css';
import controls from '../../ui/style/controls.module.css';

/**
 * Warns that a link now produces a different run, gives the reason and offers a run with the bug.
 */
export function ChangedRun() {
  const replay = useStore(current, (state) => state.replay);
  const showsRun = useStore(current, ({ place }) => ['lab', 'explore', 'live'].includes(place));
  // Hide the causes, the advice and the offered run while the outcome is hidden, because each of
  // them reveals it.
  const isSecret = useStore(current, ({ asking, run, outdated }) => {
    const spec = run !== null && hasSpec(run) ? run.spec : outdated?.spec;
    return isOutcomeSecret(asking) || (spec !== undefined && hidesVerdicts(spec));
  });
  if (!showsRun || !replay) return null;
  const { sentence, correction } = replay;
  if (replay.same !== false)
    return correction && !isSecret && <MayDiffer correction={correction} />;
  return (
    <div role="alert" className={styles['notice']}>
      {correction && !isSecret ? (
        <Corrected correction={correction} />
      ) : (
        <p>
          {renderText([
            correction ? 'This lesson was corrected after the link was made.' : sentence,
          ])}
        </p>
      )}
      {correction?.offer && !isSecret && (
        <a className={controls['primary']} href={correction.offer.link}>
          {`Open seed ${correction.offer.seed}`}
        </a>
      )}
      <Dismiss onClick={() => current.setState({ replay: null })} />
    </div>
  );
}

/** Collapses a long list of causes, so that it does not push the diagram off a small screen. */
function Corrected({
  correction: { sentence, causes, advice },
}: {
  readonly correction: CorrectionReport;
}) {
  const lead = 'The run differs from the one in the link.';
  const bold = <strong>{renderText([advice])}</strong>;
  if (causes.length <= FEW)
    return (
      <p>
        {renderText([lead, sentence])} {bold}
      </p>
    );
  return (
    <details>
      <summary>
        {renderText([lead, `This lesson was corrected in ${causes.length} ways.`])} {bold}
      </summary>
      <ul>
        {causes.map((cause) => (
          <li key={cause}>{renderText([cause])}</li>
        ))}
      </ul>
    </details>
  );
}
