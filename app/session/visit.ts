/**
 * Navigation. Follows URLs, requests runs and shows the results. A new request cancels the pending
 * one.
 *
 * An edit is an intervention in the run spec. The run is recomputed, and the previous run stays
 * visible behind it until dismissed.
 */
import { CARDS } from '../../scenarios/cards.ts';
import { err, type Result } from '../../sim-core/base/result.ts';
import { startsWithQuestion, parseLink, type Link } from '../../sim-core/spec/link.ts';
import { PROTOCOL_ID } from '../../sim-core/spec/protocol-code.ts';
import type { LessonCard } from '../../sim-core/lesson/lesson.ts';
import { isModelId } from '../../sim-core/lesson/model-id.ts';
import { loadCardsFor } from '../run/load-cards.ts';
import { NO_PROTOCOL, protocolStore, startVisit, type ProtocolLink } from './protocol-store.ts';
import { compareReplay, type Replay } from '../../sim-core/spec/replay.ts';
import { resolveLink, resolveSpec } from '../../sim-core/lesson/resolve.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { followGallery, isGallery } from './gallery-filter.ts';
import { parseExploreHash, parsePageRoute } from './routes.ts';
import { prefersReducedMotion } from '../page/motion.ts';
import { reportPageError, dismissPageError } from '../failures/page-error.ts';
import { pause, player, type Player } from './player.ts';
import { fixTheme, theme } from '../controls/theme.ts';
import { arriveAfterIntervention, arriveByLink, arriveAfterChange, startOver } from './arrive.ts';
import { arriveAsking, restoreAnswer, skipsQuestions } from './asking.ts';
import { toPageProblem } from './page-problem.ts';
import { present } from './presenting.ts';
import { nextComparedSpec, loadComparedRun, toComparedSpec } from './comparison.ts';
import { requestCorrection, requestRun, type PendingRequest } from './client.ts';
import { applyCourseHiding } from './course.ts';
import {
  addNotices,
  beginRun,
  collectNotices,
  reportRunFailure,
  current,
  enterGallery,
  enterPage,
  showProblem,
  type OutdatedLink,
  type RunRequest,
} from './current.ts';
import {
  NO_HISTORY,
  redoEdit,
  pushEdit,
  undoEdit,
  type Interventions,
  type HistoryStep,
} from './history.ts';
import type { RunPayload } from '../worker/messages.ts';
import { openRun, type OpenRun, hasSpec } from '../run/open-run.ts';

/** The fields that can differ between two runs of one lesson. */
export type SpecChange = Partial<Omit<RunSpec, 'scenario'>>;

/** Navigates to a URL fragment. Resolves when the result or an error is shown. */
export async function follow(hash: string): Promise<void> {
  cancelRequests();
  dismissPageError();
  const visit = startVisit();
  if (isGallery(hash)) {
    present(false);
    player.setState(pause);
    current.setState(enterGallery);
    current.setState({ notices: followGallery(hash) });
    theme.setState(fixTheme(undefined));
    return;
  }
  const page = parsePageRoute(hash);
  if (page) {
    present(false);
    player.setState(pause);
    protocolStore.setState(NO_PROTOCOL);
    current.setState(enterPage(page));
    theme.setState(fixTheme(undefined));
    return;
  }
  const explored = parseExploreHash(hash);
  const [link, place] =
    explored === null ? ([hash, 'lab'] as const) : ([explored, 'explore'] as const);
  const parsed = parseLink(link);
  const open = (lessons: readonly LessonCard[]) => followLink(link, place, lessons);
  const id = parsed.ok ? parsed.value.spec.scenario : '';
  if (!parsed.ok || (id !== PROTOCOL_ID && !isModelId(id))) return open(CARDS);
  // A pending run keeps the link in the address bar while the sandbox or the models load.
  const spec = { variant: '', seed: 0, ...parsed.value.spec };
  current.setState(beginRun({ spec, history: NO_HISTORY }));
  try {
    if (isModelId(id)) {
      const cards = await loadCardsFor(id);
      return visit.aborted ? undefined : await open(cards);
    }
    const isEmbed = place === 'lab' && parsed.value.view.embed === true;
    await followProtocol({ spec: parsed.value.spec, isEmbed, open }, visit);
  } catch (error) {
    reportRunFailure(error);
  }
}

type ProtocolFollower = (link: ProtocolLink, visit: AbortSignal) => Promise<void>;
let followProtocol: ProtocolFollower = async () => undefined;

/** Sets the function that follows a link with code. */
export function onProtocolLink(follower: ProtocolFollower): void {
  followProtocol = follower;
}

/** Opens the link read from a run file, and shows the file's notices with the run. */
export function followFile(hash: string, notices: readonly string[] = []): void {
  fromFile = { hash, notices };
  location.hash = hash;
}

let fromFile: { readonly hash: string; readonly notices: readonly string[] } | null = null;

const QUESTIONS_ARE_OFF = 'Questions are off in this tab. “Predict it first” turns them back on.';

/** The routes that show a run. */
type RunRoute = 'lab' | 'explore';

async function followLink(
  hash: string,
  place: RunRoute,
  lessons: readonly LessonCard[],
): Promise<void> {
  const parsed = parseLink(hash);
  const resolved = parsed.ok ? resolveLink(parsed.value, lessons) : parsed;
  if (!resolved.ok) {
    current.setState(showProblem(toPageProblem(resolved.error, hash)));
    return;
  }
  const { link } = resolved.value;
  const latest = { spec: link.spec, history: NO_HISTORY };
  if (link.view.ask) skipsQuestions.set(false);
  const hasQuestion = place === 'lab' && parsed.ok && startsWithQuestion(parsed.value);
  const asks = hasQuestion && !skipsQuestions.isSet();
  // Only a link that names its seed or its fingerprint can be from an earlier release.
  const mayBeOutdated =
    parsed.ok &&
    link.spec.code === undefined &&
    (parsed.value.spec.seed ?? link.fingerprint) !== undefined;
  const before = current.getState().run?.fingerprint;
  const arrive = (shown: RunPayload) => {
    showLinkedRun(shown, link, place);
    if (fromFile?.hash === hash) current.setState(addNotices(fromFile.notices));
    fromFile = null;
    if (hasQuestion && !asks) current.setState(addNotices([QUESTIONS_ARE_OFF]));
    // If a link has the fingerprint of the run on the screen, the user edited it in the address
    // bar.
    const isCurrent = [before, shown.fingerprint].includes(link.fingerprint ?? '');
    const isSuspect = mayBeOutdated && !isCurrent;
    const hasSkipped = (shown.skipped ?? []).length > 0;
    const outdated = { link, spec: shown.spec };
    current.setState({ outdated: isSuspect || hasSkipped ? outdated : null });
    if (isSuspect) explainLink(outdated, compareReplay(link, shown.fingerprint), hasSkipped);
  };
  await request(latest, arrive, { hash, asks });
}

/** Asks the worker which corrections changed a link's run, and adds them to the link's notice. */
function explainLink(outdated: OutdatedLink, replay: Replay, hasSkipped: boolean): void {
  const shown = current.getState().replay;
  const pending = requestCorrection(outdated.link);
  correctionRequest = pending;
  pending.answer.then((response) => {
    const now = current.getState();
    const isOpen = now.run !== null && hasSpec(now.run) && now.run.spec === outdated.spec;
    // The user may have dismissed the notice or opened another run meanwhile.
    if (!response.ok || !isOpen || now.replay !== shown) return;
    if (response.value) current.setState({ replay: { ...replay, correction: response.value } });
    else if (replay.same === null && !hasSkipped) current.setState({ outdated: null });
  }, reportPageError);
}

/**
 * Opens Explore for the current run.
 * @param claim the claim to explore; defaults to the open one, if any
 */
export function explore(claim = player.getState().claim): void {
  player.setState(pause);
  player.setState({ claim, order: 0 });
  current.setState({ place: 'explore', exploreFields: {} });
  notifyNavigated();
}

/** Returns from Explore to the same position in the lab. */
export function stopExploring(): void {
  current.setState({ place: 'lab' });
  notifyNavigated();
}

/**
 * Opens the same lesson with another variant, seed or parameters.
 * @param arrive computes the new view state; the default keeps the playhead time
 */
export async function vary(
  change: (spec: RunSpec) => SpecChange,
  arrive = arriveAfterChange,
): Promise<void> {
  const latest = getLatestRequest();
  if (!latest) return;
  const { left, history } = latest;
  const spec = { ...latest.spec, ...change(latest.spec) };
  await request({ spec, history }, (shown) => {
    const run = openRun(shown);
    current.setState(({ comparedSpec }) => ({
      comparedSpec: comparedSpec && nextComparedSpec(run.spec, comparedSpec, left.spec),
    }));
    const place = current.getState().place === 'explore' ? 'explore' : 'lab';
    showNewRun(run, arrive(run, player.getState(), left), place);
    // The edits carry over to the new run, so their history does too.
    current.setState({ history });
    notifyNavigated();
  });
}

/**
 * Sets a text parameter and recomputes the run. Returns an error if the lesson rejects the value.
 * The run itself interprets the text.
 */
export function setText(name: string, text: string): Result<RunSpec> {
  const latest = getLatestRequest();
  if (!latest) return err('There is no open run to change.');
  const { spec, left } = latest;
  const requested = resolveSpec(
    { ...spec, parameters: { ...spec.parameters, [name]: text } },
    left.lesson,
  );
  if (requested.ok) void vary(() => ({ parameters: requested.value.parameters }));
  return requested;
}

/** Opens another variant from the beginning and without edits, because it has its own story. */
export async function openVariant(variant: string, others: SpecChange = {}): Promise<void> {
  await vary(
    () => ({ ...others, variant, interventions: [] }),
    (run, before, shownRun) => ({
      ...arriveAfterChange(run, before, shownRun),
      ...startOver(run, before.axis, prefersReducedMotion()),
    }),
  );
}

/** Applies an edit to the run. Does nothing if `change` returns the same list. */
export async function intervene(change: (before: Interventions) => Interventions): Promise<void> {
  const latest = getLatestRequest();
  if (!latest) return;
  const before = latest.spec.interventions;
  const interventions = change(before);
  if (interventions === before) return;
  const history = pushEdit(latest.history, before);
  // Removing an edit needs no overlay, because the user has seen both runs.
  const isBack = interventions.length < before.length;
  await rerun(latest, { interventions, history }, isBack);
}

export async function undo(): Promise<void> {
  const latest = getLatestRequest();
  const step = latest && undoEdit(latest.history, latest.spec.interventions);
  if (step) await rerun(latest, step, true);
}

export async function redoLast(): Promise<void> {
  const latest = getLatestRequest();
  const step = latest && redoEdit(latest.history, latest.spec.interventions);
  if (step) await rerun(latest, step, false);
}

/**
 * Calls back when the user moves to another run or route. Each such move gets a browser history
 * entry.
 */
export function onNavigated(callback: () => void): void {
  notifyNavigated = callback;
}

let notifyNavigated: () => void = () => undefined;
let requested: PendingRequest<RunPayload> | null = null;
let correctionRequest: PendingRequest<unknown> | null = null;

interface LatestRequest extends RunRequest {
  /** The run on the screen. */
  readonly left: OpenRun;
}

/**
 * Returns the latest request. Changes build on it, so that three key presses make three steps even
 * if no run has loaded in between. A pending run of another lesson is ignored, because edits apply
 * to the run on the screen.
 */
function getLatestRequest(): LatestRequest | null {
  const { run: shownRun, pending, history } = current.getState();
  if (!shownRun || !hasSpec(shownRun)) return null;
  const { scenario, code } = shownRun.spec;
  if (pending?.spec.scenario === scenario && pending.spec.code === code && pending.spec.variant) {
    return { ...pending, left: shownRun };
  }
  return { spec: shownRun.spec, history, left: shownRun };
}

/** @param isBack true if the edit restores an earlier run, which needs no overlay */
async function rerun(
  latest: LatestRequest,
  { interventions, history }: HistoryStep,
  isBack: boolean,
): Promise<void> {
  const { left } = latest;
  await request({ spec: { ...latest.spec, interventions }, history }, (shown) => {
    const run = openRun(shown);
    showNewRun(run, arriveAfterIntervention(run, player.getState(), left));
    current.setState({ history, previousRun: isBack ? null : left, before: left });
    notifyNavigated();
  });
}

interface LinkContext {
  readonly hash: string;
  /** True to include the lesson's question. */
  readonly asks: boolean;
}

const NO_LINK: LinkContext = { hash: '', asks: false };

/** Requests a run. The response is discarded if another request replaces this one. */
export async function request(
  latest: RunRequest,
  arrive: (shown: RunPayload) => void,
  { hash, asks } = NO_LINK,
): Promise<void> {
  cancelRequests();
  dismissPageError();
  current.setState(beginRun(latest));
  const pending = requestRun(latest.spec, asks);
  requested = pending;
  try {
    receive(await pending.answer, arrive, hash);
  } catch (error) {
    reportRunFailure(error);
  }
}

function receive(
  response: Result<RunPayload>,
  arrive: (run: RunPayload) => void,
  hash: string,
): void {
  requested = null;
  if (!response.ok) {
    current.setState(showProblem(toPageProblem(response.error, hash)));
    return;
  }
  arrive(applyCourseHiding(response.value));
  current.setState(addNotices(response.value.skipped));
}

/** Cancels all pending requests. */
export function cancelRequests(): void {
  requested?.stop();
  requested = null;
  correctionRequest?.stop();
  correctionRequest = null;
}

function showLinkedRun(shown: RunPayload, link: Link, place: RunRoute): void {
  const whole = openRun(shown);
  const requested = shown.question && arriveAsking(whole, shown.question, prefersReducedMotion());
  const { player: arrived, notices } = requested
    ? { ...requested, notices: [] }
    : arriveByLink(whole, link.view, prefersReducedMotion() || place === 'explore');
  const run = requested?.run ?? whole;
  const replay = compareReplay(link, run.fingerprint);
  current.setState({ comparedSpec: link.view.against ? toComparedSpec(link.view.against) : null });
  showNewRun(run, arrived, place);
  current.setState({
    replay: replay.same === null ? null : replay,
    notices: [...notices, ...collectNotices(run)],
    history: NO_HISTORY,
    linkView: link.view,
    exploreFields: link.explore ?? {},
    embed: link.view.embed === true,
    asking: requested?.asking ?? null,
    challenge: link.view.challenge ?? null,
  });
  theme.setState(fixTheme(link.view.embed ? link.view.theme : undefined));
  if (link.view.present) present(true);
  restoreAnswer();
}

/** Updates the player first, so that the new run is not drawn with the old run's event numbers. */
export function showNewRun(run: OpenRun, arrived: Player, place: RunRoute = 'lab'): void {
  player.setState(arrived);
  current.setState({
    run,
    place,
    exploreFields: {},
    pending: null,
    problem: null,
    replay: null,
    notices: collectNotices(run),
    previousRun: null,
    before: null,
    asking: null,
  });
  void loadComparedRun();
}
