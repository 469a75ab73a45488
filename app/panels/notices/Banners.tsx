/** Banners for failures, invalid links and edits that had no effect. */
import { useStore } from 'zustand';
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
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { ManualLink } from '../../ui/controls/ManualLink.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { Dismiss, FEW, renderText } from './banner-parts.tsx';
import styles from './banners.module.css';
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
const ChangedRun = lazyComponent(async () => (await import('./ChangedRun.tsx')).ChangedRun, null);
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
  const hasReplay = useStore(current, ({ replay }) => {
    return replay?.same === false || replay?.correction !== undefined;
  });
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
      {hasReplay && <ChangedRun />}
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
