/** The banner of a run with an old mark, if today's rules refuse it or change a verdict. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { ok } from '../../../sim-core/base/result.ts';
import type { CorrectionReport } from '../../../sim-core/run/corrections/explain-correction.ts';
import { compareRules } from '../../../sim-core/run/corrections/old-rules.ts';
import { upgradeSpec } from '../../../sim-core/spec/protocol-link.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { LAB_STAGE } from '../../model/run/stage.ts';
import { closeIdleSandboxes, requestRun } from '../../session/client.ts';
import { current } from '../../session/current.ts';
import { live } from '../../session/live/live.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { CloseIcon } from '../../ui/controls/icons.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { reportPageError } from '../../ui/failures/page-error.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './banners.module.css';

/** More changes would push the diagram off a small screen. */
const MAX_CAUSES = 2;

export function OldRules({ spec }: { readonly spec: RunSpec }) {
  const embed = useStore(current, (state) => state.embed);
  const report = useComparison(spec);
  const [dismissed, dismiss] = useState('');
  if (!report?.offer || report.advice === dismissed) return null;
  const { sentence, causes, advice, offer } = report;
  const more = causes.length > MAX_CAUSES ? ' More verdicts differ.' : '';
  return (
    <div role="status" className={styles['notice']}>
      <p>
        {sentence}{' '}
        <strong>
          <SafeText text={causes.slice(0, MAX_CAUSES).join(' ')} />
        </strong>
        {more}
      </p>
      <a
        className={controls['primary']}
        href={offer.link}
        {...(embed && { target: '_blank', rel: 'noopener' })}
      >
        Open with today’s rules
      </a>
      <Button look="icon" aria-label="Dismiss" onClick={() => dismiss(advice)}>
        <CloseIcon />
      </Button>
    </div>
  );
}

/** A live run is compared when it opens, and whenever it is paused. */
export function OldLiveRules() {
  const [spec, setSpec] = useState(live.getState().spec);
  const paused = useStore(live, (state) => (state.isPlaying ? null : state.spec));
  if (paused && paused !== spec) setSpec(paused);
  return spec && <OldRules spec={spec} />;
}

/** The live screen has only recent verdicts, so the old run is requested too. */
function useComparison(spec: RunSpec): CorrectionReport | null {
  const [found, setFound] = useState<{ spec: RunSpec; report: CorrectionReport | null }>();
  useEffect(() => {
    const old = requestRun(spec);
    const today = requestRun(upgradeSpec(spec));
    Promise.all([old.answer, today.answer]).then(([before, now]) => {
      closeIdleSandboxes(spec.code);
      const view = current.getState().forStudents ? { stage: LAB_STAGE } : {};
      const judged = now.ok ? ok({ ...now.value, guide: now.value.trace.guide }) : now;
      setFound({ spec, report: before.ok ? compareRules(before.value, judged, view) : null });
    }, reportPageError);
    return () => [old, today].forEach((request) => request.stop());
  }, [spec]);
  return found?.spec === spec ? found.report : null;
}
