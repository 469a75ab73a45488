/** Sentences above what is on the screen: what failed, a wrong link, what it asked for in vain. */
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
            <Said text={problem.sentence} /> {kept && 'What you had stays on the screen.'}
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

/** The link's run is not the one that its maker saw: the reason, and a run that shows the bug. */
function ChangedRun() {
  const replay = useStore(current, (state) => state.replay);
  const isOfRun = useStore(current, ({ place }) => place === 'lab' || place === 'explore');
  // The causes, the advice and the offer all reveal how the run ends.
  const isSecret = useStore(current, ({ asking, run }) => {
    return asking?.told === false || (run !== null && hasRecipe(run) && hidesVerdicts(run.spec));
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

/** Warns before a prediction that is about another run than the open course's step. */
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

/** Many causes are folded, so that they do not push the diagram off a small screen. */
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

/** What no section of the page could show for itself. */
function Failure() {
  const { error } = useStore(broken);
  if (!error) return null;
  return (
    <div role="alert" className={styles['problem']}>
      <p>
        {error instanceof NotFetched
          ? `A part of Lightcone did not arrive. ${WHY_LOST}`
          : `Something in Lightcone went wrong, and the rest still works: ${error.message}`}
      </p>
      <button type="button" className={controls['button']} onClick={() => location.reload()}>
        Load the page again
      </button>
      <Dismiss onClick={() => dismissBroken()} />
    </div>
  );
}

export interface WaysOnProps {
  readonly problem: PageProblem;
  /** Embedded in another page: the link opens a tab of its own. */
  readonly framed: boolean;
}

export function WaysOn({ problem: { ways }, framed }: WaysOnProps) {
  return ways.map(({ title, href }) => (
    <a key={href} href={href} {...(framed ? { target: '_blank', rel: 'noopener' } : {})}>
      {title}
    </a>
  ));
}

/** A few are said one after the other; of many, the number, and the list on request. */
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
        {inVain.length} of the changes find nothing to act on in this run. {said(others)}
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
