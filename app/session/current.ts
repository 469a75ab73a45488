/** What the visitor has before them: the gallery or a run, and what is said about it. */
import { createStore } from 'zustand/vanilla';
import type { CorrectionReport } from '../../sim-core/run/explain-correction.ts';
import type { Link } from '../../sim-core/run/link.ts';
import type { Replay } from '../../sim-core/run/replay.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { breakDown } from '../failures/broken.ts';
import type { Beside } from './beside.ts';
import { NO_HISTORY, type EditHistory } from './history.ts';
import type { Asking } from '../run/asking.ts';
import type { OpenRun, OpenRecording } from '../run/open-run.ts';
import type { AskedPage, PageName } from './page-names.ts';

/** What was asked for cannot be shown: why, and where one can go from here. */
export interface PageProblem {
  readonly sentence: string;
  readonly ways: readonly ExitLink[];
}

interface ExitLink {
  readonly title: string;
  readonly href: string;
}

/** A run that was asked for, and what undo and redo will know once it is there. */
export interface Wish {
  readonly spec: RunSpec;
  readonly history: EditHistory;
}

/** A link's run compared with the one that its maker saw, and the corrections that explain it. */
interface LinkReplay extends Replay {
  readonly correction?: CorrectionReport;
}

/** A link whose run has changed since the link was made. */
export interface OutdatedLink {
  readonly link: Link;
  /** The run that it gives today, without the skipped edits. */
  readonly spec: RunSpec;
}

export interface Current {
  readonly place: PageName;
  /** What the address asks of the place, where that is neither the gallery nor a run. */
  readonly query: string;
  readonly run: OpenRecording | null;
  /** What is being run. */
  readonly pending: Wish | null;
  readonly problem: PageProblem | null;
  /** What became of the fingerprint in the link; null once the viewer has gone elsewhere. */
  readonly replay: LinkReplay | null;
  /** The last followed link, if it is or may be outdated. The address of its run repeats it. */
  readonly outdated: OutdatedLink | null;
  /** Sentences about what the link asked for and this run does not have. */
  readonly notices: readonly string[];
  readonly history: EditHistory;
  /** The run as it was before the viewer's last edits, drawn behind it until dismissed. */
  readonly ghost: OpenRun | null;
  /** The run that the viewer's last change was made to; null where this one was asked for anew. */
  readonly before: OpenRun | null;
  /** The run that this one is compared with; null too while it is being made. */
  readonly against: OpenRun | null;
  /** What that one has otherwise; null if there is to be none. */
  readonly beside: Beside | null;
  /** Timeline, transport and a link out; nothing else. */
  readonly embed: boolean;
  /** The run's end is held back, or has just been told; null: it is looked at as it is. */
  readonly asking: Asking | null;
  /** What is to be brought about in the run by hand: `make/lost-booking`. */
  readonly challenge: string | null;
}

export const current = createStore<Current>(() => ({
  place: 'gallery',
  query: '',
  run: null,
  pending: null,
  problem: null,
  replay: null,
  outdated: null,
  notices: [],
  history: NO_HISTORY,
  ghost: null,
  before: null,
  against: null,
  beside: null,
  embed: false,
  asking: null,
  challenge: null,
}));

export function enterGallery(): Partial<Current> {
  return enterPage({ place: 'gallery', query: '' });
}

/** A place without a run. The run that was open stays, for the way back. */
export function enterPage({ place, query }: AskedPage): Partial<Current> {
  return {
    place,
    query,
    pending: null,
    problem: null,
    notices: [],
    embed: false,
    asking: null,
    challenge: null,
  };
}

export function beginRun(pending: Wish) {
  return (): Partial<Current> => ({ pending });
}

/** Where the visitor is, and what they had there, stays on the screen beside the sentence. */
export function meetProblem(problem: PageProblem) {
  return (): Partial<Current> => ({ problem, pending: null });
}

export function dismissProblem(): Partial<Current> {
  return { problem: null };
}

export function dismissGhost(): Partial<Current> {
  return { ghost: null };
}

export function addNotices(added: readonly string[] = []) {
  return (now: Current): Partial<Current> => {
    return added.length === 0 ? now : { notices: [...new Set([...added, ...now.notices])] };
  };
}

export function dismissNotices(): Partial<Current> {
  return { notices: [] };
}

/** A run could not be made, by a fault of ours. What is on the screen stays there. */
export function failToRun(thrown: unknown): void {
  current.setState({ pending: null });
  breakDown(thrown);
}
