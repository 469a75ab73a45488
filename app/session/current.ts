/** Session store: the current route, the open run, and the notices about it. */
import { describeTcpDuplicate } from '../../sim-core/lesson/words/tcp-notice.ts';
import type { CorrectionReport } from '../../sim-core/run/corrections/explain-correction.ts';
import type { ExploreFields, Link, LinkView } from '../../sim-core/spec/link.ts';
import type { Replay } from '../../sim-core/spec/replay.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { reportPageError } from '../ui/failures/page-error.ts';
import type { ComparedSpec } from './compared-spec.ts';
import { NO_HISTORY, type EditHistory } from './undo/history.ts';
import type { QuestionState } from '../model/run/question-state.ts';
import type { OpenRun, OpenRecording } from '../model/run/open-run.ts';
import type { PageRoute, PageName } from './routes.ts';
import { createStore } from '../ui/page/state.ts';

/** An error that prevents showing what was requested, with links that let the user continue. */
export interface PageProblem {
  readonly sentence: string;
  /** The line of a mistake in a user's protocol. */
  readonly line?: number | undefined;
  readonly file?: string | undefined;
  readonly links: readonly ExitLink[];
  /** The page of the manual that helps, such as `guide/importing`. */
  readonly manual?: string;
}

interface ExitLink {
  readonly title: string;
  readonly href: string;
}

/** A requested run, with the edit history that applies once it has loaded. */
export interface RunRequest {
  readonly spec: RunSpec;
  readonly history: EditHistory;
  /** True if the run gets a later end where an edit needs one. */
  readonly mayGoOn?: boolean;
}

/**
 * The result of comparing a run with its link's fingerprint, and the corrections that explain a
 * difference.
 */
interface LinkReplay extends Replay {
  readonly correction?: CorrectionReport;
}

/** A link whose run has changed since the link was made. */
export interface OutdatedLink {
  readonly link: Link;
  /** The run that the link gives today, without the skipped edits. */
  readonly spec: RunSpec;
  /** For a live run: its fingerprint when the link opened it. */
  readonly fingerprint?: string;
}

export interface SessionState {
  readonly place: PageName;
  /** The URL's query string, for routes other than the gallery and runs. */
  readonly query: string;
  readonly run: OpenRecording | null;
  /** The run that is being computed. */
  readonly pending: RunRequest | null;
  readonly problem: PageProblem | null;
  /** The result of checking the link's fingerprint. Null once the user opens another run. */
  readonly replay: LinkReplay | null;
  /**
   * The last followed link, if it is or may be outdated. The address bar keeps this link while its
   * run is open.
   */
  readonly outdated: OutdatedLink | null;
  /** The view that the last followed link named. It decides which panels are open at first. */
  readonly linkView: LinkView;
  /** The budgets and searches of Explore's sections, as the link has them. */
  readonly exploreFields: ExploreFields;
  /** Notices about things that the link refers to and this run does not have. */
  readonly notices: readonly string[];
  readonly history: EditHistory;
  /** The run before the user's last edit. It is drawn behind the current run until dismissed. */
  readonly previousRun: OpenRun | null;
  /**
   * The run that the user's last edit was applied to. Null if this run did not come from an edit.
   */
  readonly before: OpenRun | null;
  /** The compared run. Null when not comparing, and while the run is being computed. */
  readonly against: OpenRun | null;
  /** The fields in which the compared run differs from this one. Null when not comparing. */
  readonly comparedSpec: ComparedSpec | null;
  /** True in an embed, which shows only the view, playback controls and a link. */
  readonly embed: boolean;
  /** True if a user's protocol is open as a lesson. Its code is isolated, and has no editor. */
  readonly forStudents: boolean;
  /** The lesson's question and its stage. Null in the lab. */
  readonly asking: QuestionState | null;
  /** Id of the active challenge, such as `make/lost-booking`. */
  readonly challenge: string | null;
}

export const current = createStore<SessionState>(() => ({
  place: 'gallery',
  query: '',
  run: null,
  pending: null,
  problem: null,
  replay: null,
  outdated: null,
  linkView: {},
  exploreFields: {},
  notices: [],
  history: NO_HISTORY,
  previousRun: null,
  before: null,
  against: null,
  comparedSpec: null,
  embed: false,
  forStudents: false,
  asking: null,
  challenge: null,
}));

export function enterGallery(): Partial<SessionState> {
  return enterPage({ place: 'gallery', query: '' });
}

/** Enters a route without a run. The open run is kept, so that Back can return to it. */
export function enterPage({ place, query }: PageRoute): Partial<SessionState> {
  return {
    place,
    query,
    pending: null,
    problem: null,
    notices: [],
    embed: false,
    forStudents: false,
    asking: null,
    challenge: null,
  };
}

export function beginRun(pending: RunRequest) {
  return (): Partial<SessionState> => ({ pending });
}

/** Shows an error. The current route and run stay on the screen. */
export function showProblem(problem: PageProblem) {
  return (): Partial<SessionState> => ({ problem, pending: null });
}

export function dismissProblem(): Partial<SessionState> {
  return { problem: null };
}

export function dismissPreviousRun(): Partial<SessionState> {
  return { previousRun: null };
}

export function addNotices(added: readonly string[] = []) {
  return (now: SessionState): Partial<SessionState> => {
    return added.length === 0 ? now : { notices: [...new Set([...added, ...now.notices])] };
  };
}

export function dismissNotices(): Partial<SessionState> {
  return { notices: [] };
}

/** Reports an internal error in computing a run. The current run stays on the screen. */
export function reportRunFailure(thrown: unknown): void {
  current.setState({ pending: null });
  reportPageError(thrown);
}

/**
 * Returns notices for edits that had no effect, and for verdicts on claims that the lesson does not
 * list. One such claim is built in: that a run stays within its limits.
 */
export function collectNotices(run: OpenRun): readonly string[] {
  const { lesson, verdicts, notApplied } = run;
  const duplicate = describeTcpDuplicate(run.spec, run.links);
  const listed = lesson.claims.map(({ name }) => name);
  const unlisted = verdicts.filter(({ claim }) => !listed.includes(claim));
  return [
    ...notApplied.map(({ sentence }) => sentence),
    ...unlisted.map(({ sentence }) => sentence),
    ...(duplicate ? [duplicate] : []),
  ];
}
