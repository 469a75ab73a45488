/** Banners for failures, invalid links and edits that had no effect. */
import { useStore } from 'zustand';
import type { CorrectionReport } from '../../../sim-core/run/explain-correction.ts';
import { hasOldRules } from '../../../sim-core/spec/protocol-link.ts';
import { FetchError, FETCH_ERROR_HINT } from '../../ui/page/loads.ts';
import {
  current,
  dismissNotices,
  dismissProblem,
  type PageProblem,
} from '../../session/current.ts';
import { course, hidesVerdicts } from '../../session/course.ts';
import { live } from '../../session/live/live.ts';
import { offline } from '../../session/offline/offline-state.ts';
import { showsPreview } from '../../session/protocol/preview.ts';
import { CloseIcon } from '../../ui/controls/icons.tsx';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { ManualLink } from '../../ui/controls/ManualLink.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { MayDiffer } from './MayDiffer.tsx';
import styles from './banners.module.css';
import controls from '../../ui/style/controls.module.css';
import {
  pageError,
  dismissPageError,
  showsUserCode,
  USER_CODE_HINT,
} from '../../ui/failures/page-error.ts';
import { hasSpec } from '../../model/run/open-run.ts';
import { isOutcomeSecret } from '../../model/run/stage.ts';
import { Button } from '../../ui/controls/Button.tsx';

const PreviewBanner = lazyComponent(
  async () => (await import('./PreviewBanner.tsx')).PreviewBanner,
  null,
);
const CourseStrip = lazyComponent(
  async () => (await import('./CourseStrip.tsx')).CourseStrip,
  null,
);
const MissedStep = lazyComponent(async () => (await import('./MissedStep.tsx')).MissedStep, null);
const UpdateNotice = lazyComponent(
  async () => (await import('./UpdateNotice.tsx')).UpdateNotice,
  null,
);

const loadOldRules = () => import('./OldRules.tsx');
const OldRules = lazyComponent(async () => (await loadOldRules()).OldRules, null);
const OldLiveRules = lazyComponent(async () => (await loadOldRules()).OldLiveRules, null);

export function Banners() {
  const open = useStore(course, (state) => state.open);
  const problem = useStore(current, (state) => state.problem);
  const notices = useStore(current, (state) => state.notices);
  const embed = useStore(current, (state) => state.embed);
  const hasRun = useStore(current, (state) => state.run !== null && state.place === 'lab');
  const isPreviewing = useStore(current, showsPreview);
  const hasUpdate = useStore(offline, (state) => state.hasUpdate);
  return (
    <div className={styles['banners']}>
      {hasUpdate && <UpdateNotice />}
      {isPreviewing && <PreviewBanner />}
      {open?.stops.some(({ kind }) => kind) && <CourseStrip open={open} />}
      <Failure />
      {problem && (
        <div role="alert" className={styles['problem']}>
          <p>
            <SafeText text={problem.sentence} /> {hasRun && 'The previous run is still shown.'}
          </p>
          <RecoveryLinks problem={problem} framed={embed} />
          <Dismiss onClick={() => current.setState(dismissProblem)} />
        </div>
      )}
      <ChangedRun />
      <OldRun />
      {open && <MissedStep />}
      {notices.length > 0 && (
        <div role="status" className={styles['notice']}>
          <Notices notices={notices} />
          <Dismiss onClick={() => current.setState(dismissNotices)} />
        </div>
      )}
    </div>
  );
}

/**
 * Warns that a link now produces a different run, gives the reason and offers a run with the bug.
 */
function ChangedRun() {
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

/** While the verdicts are hidden, even the fact that one differs would reveal something. */
function OldRun() {
  const liveCode = useStore(live, ({ spec }) => spec && !hidesVerdicts(spec) && spec.code);
  const spec = useStore(current, ({ place, run, asking }) => {
    if (place !== 'lab' || !run || !hasSpec(run) || isOutcomeSecret(asking)) return null;
    return hidesVerdicts(run.spec) ? null : run.spec;
  });
  if (liveCode && hasOldRules(liveCode)) return <OldLiveRules key={liveCode} />;
  return spec && hasOldRules(spec.code) && <OldRules spec={spec} />;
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

/** Shows failures that no section of the page could show. */
function Failure() {
  const { error } = useStore(pageError);
  if (!error) return null;
  return (
    <div role="alert" className={styles['problem']}>
      <p>
        {error instanceof FetchError
          ? `Part of Lightcone failed to load. ${FETCH_ERROR_HINT}`
          : showsUserCode()
            ? `Something could not be shown. ${USER_CODE_HINT} ${error.message}`
            : `Part of Lightcone failed, but the rest still works: ${error.message}`}
      </p>
      <Button onClick={() => location.reload()}>Reload the page</Button>
      <Dismiss onClick={() => dismissPageError()} />
    </div>
  );
}

export interface RecoveryLinksProps {
  readonly problem: PageProblem;
  /** True if embedded in another page. Links then open in a new tab. */
  readonly framed: boolean;
}

export function RecoveryLinks({ problem: { links, manual }, framed }: RecoveryLinksProps) {
  return (
    <>
      {links.map(({ title, href }) => (
        <a key={href} href={href} {...(framed ? { target: '_blank', rel: 'noopener' } : {})}>
          {title}
        </a>
      ))}
      {manual !== undefined && <ManualLink to={manual} />}
    </>
  );
}

/** Shows a few notices inline. Many are collapsed behind their count. */
function Notices({ notices }: { readonly notices: readonly string[] }) {
  const run = useStore(current, (state) => state.run);
  const notApplied = notices.filter(
    (notice) => run && hasSpec(run) && run.notApplied.some(({ sentence }) => sentence === notice),
  );
  if (notApplied.length <= FEW) return <p>{renderText(notices)}</p>;
  const others = notices.filter((notice) => !notApplied.includes(notice));
  return (
    <details>
      <summary>
        {notApplied.length} of the edits had no effect in this run. {renderText(others)}
      </summary>
      <ul>
        {notApplied.map((notice, place) => (
          <li key={`${place} ${notice}`}>
            <SafeText text={notice} />
          </li>
        ))}
      </ul>
    </details>
  );
}

const FEW = 2;

function renderText(sentences: readonly string[]) {
  return <SafeText text={sentences.join(' ')} />;
}

function Dismiss({ onClick }: { readonly onClick: () => void }) {
  return (
    <Button look="icon" aria-label="Dismiss" onClick={onClick}>
      <CloseIcon />
    </Button>
  );
}
