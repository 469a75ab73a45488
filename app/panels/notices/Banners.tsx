/** Banners for failures, invalid links and edits that had no effect. */
import { useStore } from 'zustand';
import type { CorrectionReport } from '../../../sim-core/run/explain-correction.ts';
import { NotFetched, WHY_LOST } from '../../page/loads.ts';
import {
  current,
  dismissNotices,
  dismissProblem,
  type PageProblem,
} from '../../session/current.ts';
import { course, findMissedStep, hidesVerdicts } from '../../session/course.ts';
import { notebook } from '../../session/notebook.ts';
import { CloseIcon } from '../../controls/icons.tsx';
import { Said } from '../../controls/Said.tsx';
import styles from './banners.module.css';
import controls from '../../style/controls.module.css';
import { broken, dismissBroken } from '../../failures/broken.ts';
import { hasRecipe } from '../../run/open-run.ts';

export function Banners() {
  const problem = useStore(current, (state) => state.problem);
  const notices = useStore(current, (state) => state.notices);
  const embed = useStore(current, (state) => state.embed);
  const kept = useStore(current, (state) => state.run !== null && state.place === 'lab');
  return (
    <div className={styles['banners']}>
      <Failure />
      {problem && (
        <div role="alert" className={styles['problem']}>
          <p>
            <Said text={problem.sentence} /> {kept && 'The previous run is still shown.'}
          </p>
          <WaysOn problem={problem} framed={embed} />
          <Dismiss onClick={() => current.setState(dismissProblem)} />
        </div>
      )}
      <ChangedRun />
      <MissedStep />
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
  const isOfRun = useStore(current, ({ place }) => place === 'lab' || place === 'explore');
  // The causes, the advice and the offer all reveal the outcome.
  const isSecret = useStore(current, ({ asking, run }) => {
    return (
      asking?.isRevealed === false || (run !== null && hasRecipe(run) && hidesVerdicts(run.spec))
    );
  });
  if (!isOfRun || !replay || (replay.same !== false && !replay.correction)) return null;
  const { sentence, correction } = replay;
  return (
    <div role="alert" className={styles['notice']}>
      {correction && !isSecret ? (
        <Corrected correction={correction} differs={replay.same === false} />
      ) : (
        <p>
          {said([correction ? 'This lesson was corrected after the link was made.' : sentence])}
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

/** Warns if the user is about to predict a different run from the one in the course's step. */
function MissedStep() {
  const spec = useStore(current, ({ asking, embed }) => (embed ? null : asking?.whole.spec));
  const { open } = useStore(course);
  const { answers } = useStore(notebook);
  const href = spec && findMissedStep(spec, answers);
  if (!open || !href) return null;
  return (
    <div role="status" className={styles['notice']}>
      <p>{`“${open.title}” asks about another run, so an answer here does not count for it.`}</p>
      <a className={controls['button']} href={href}>
        Open the course’s run
      </a>
    </div>
  );
}

interface CorrectedProps {
  readonly correction: CorrectionReport;
  readonly differs: boolean;
}

/** Collapses a long list of causes, so that it does not push the diagram off a small screen. */
function Corrected({ correction: { sentence, causes, advice }, differs }: CorrectedProps) {
  const lead = differs ? ['The run differs from the one in the link.'] : [];
  const bold = <strong>{said([advice])}</strong>;
  if (causes.length <= FEW)
    return (
      <p>
        {said([...lead, sentence])} {bold}
      </p>
    );
  return (
    <details>
      <summary>
        {said([...lead, `This lesson was corrected in ${causes.length} ways.`])} {bold}
      </summary>
      <ul>
        {causes.map((cause) => (
          <li key={cause}>{said([cause])}</li>
        ))}
      </ul>
    </details>
  );
}

/** Shows failures that no section of the page could show. */
function Failure() {
  const { error } = useStore(broken);
  if (!error) return null;
  return (
    <div role="alert" className={styles['problem']}>
      <p>
        {error instanceof NotFetched
          ? `Part of Lightcone failed to load. ${WHY_LOST}`
          : `Part of Lightcone failed, but the rest still works: ${error.message}`}
      </p>
      <button type="button" className={controls['button']} onClick={() => location.reload()}>
        Reload the page
      </button>
      <Dismiss onClick={() => dismissBroken()} />
    </div>
  );
}

export interface WaysOnProps {
  readonly problem: PageProblem;
  /** True if embedded in another page. Links then open in a new tab. */
  readonly framed: boolean;
}

export function WaysOn({ problem: { links }, framed }: WaysOnProps) {
  return links.map(({ title, href }) => (
    <a key={href} href={href} {...(framed ? { target: '_blank', rel: 'noopener' } : {})}>
      {title}
    </a>
  ));
}

/** Shows a few notices inline. Many are collapsed behind their count. */
function Notices({ notices }: { readonly notices: readonly string[] }) {
  const run = useStore(current, (state) => state.run);
  const inVain = notices.filter(
    (notice) => run && hasRecipe(run) && run.notApplied.includes(notice),
  );
  if (inVain.length <= FEW) return <p>{said(notices)}</p>;
  const others = notices.filter((notice) => !inVain.includes(notice));
  return (
    <details>
      <summary>
        {inVain.length} of the edits had no effect in this run. {said(others)}
      </summary>
      <ul>
        {inVain.map((notice, place) => (
          <li key={`${place} ${notice}`}>
            <Said text={notice} />
          </li>
        ))}
      </ul>
    </details>
  );
}

const FEW = 2;

function said(sentences: readonly string[]) {
  return <Said text={sentences.join(' ')} />;
}

function Dismiss({ onClick }: { readonly onClick: () => void }) {
  return (
    <button type="button" className={controls['icon']} aria-label="Dismiss" onClick={onClick}>
      <CloseIcon />
    </button>
  );
}
