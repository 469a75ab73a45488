/**
 * Navigation. Follows URLs, requests runs and shows the results. A new request cancels the pending
 * one.
 */
import { CARDS } from '../../scenarios/cards.ts';
import type { Result } from '../../sim-core/base/result.ts';
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';
import type { Link, LinkView, ParsedLink } from '../../sim-core/spec/link.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { hasOldRules, PROTOCOL_ID } from '../../sim-core/spec/protocol-link.ts';
import { SEARCHED_TODAY, upgradeSpec } from '../../sim-core/spec/protocol-link.ts';
import type { LessonCard } from '../../sim-core/lesson/lesson.ts';
import { isLiveId, opensLive } from '../../sim-core/lesson/live.ts';
import { isModelId } from '../../sim-core/spec/model-id.ts';
import { mayBeOutdated } from '../../sim-core/spec/stamp.ts';
import { loadCardsFor } from '../model/run/load-cards.ts';
import { NO_PROTOCOL, protocolStore, startVisit, type ProtocolLink } from './protocol-store.ts';
import { compareReplay, type Replay } from '../../sim-core/spec/replay.ts';
import { resolveLink } from '../model/run/resolve-link.ts';
import { followGallery, isGallery } from './gallery-filter.ts';
import { parseExploreHash, parsePageRoute } from './routes.ts';
import { reportPageError, dismissPageError } from '../ui/failures/page-error.ts';
import { pause, player } from './player.ts';
import { fixTheme, theme } from '../ui/controls/theme.ts';
import { arriveByLink } from './arrive.ts';
import { readEntryAnswer, skipsQuestions } from './asking.ts';
import { toPageProblem } from './page-problem.ts';
import { present, presenting } from './presenting.ts';
import {
  requestCorrection,
  requestIntroduction,
  requestRun,
  type PendingRequest,
} from './client.ts';
import { noteFollowedLink } from './course.ts';
import { courseRules, lacksCourseRules, loadCourseRules } from './course-rules.ts';
import {
  addNotices,
  beginRun,
  reportRunFailure,
  current,
  enterGallery,
  enterPage,
  showProblem,
  type OutdatedLink,
  type RunRequest,
} from './current.ts';
import { NO_HISTORY } from './undo/history.ts';
import { openRun, hasSpec } from '../model/run/open-run.ts';
import type { ExampleRun } from '../model/run/question-state.ts';
import { isStudentsLink, LAB_STAGE, needsQuestion, readStage } from '../model/run/stage.ts';
import { loadLinkParser, tryParseLink } from '../model/run/link-parser.ts';
import { onReset } from '../ui/page/state.ts';
import { recordingLinks } from './recording/import-state.ts';
import { showLinkedRun, showNewRun, type LinkedRun, type RunRoute } from './show-run.ts';
import { upgradeLink } from './upgrade-link.ts';
import { repairLink } from '../../sim-core/spec/repair-link.ts';

/** Navigates to a URL fragment. Resolves when the result or an error is shown. */
export async function follow(hash: string): Promise<void> {
  cancelRequests();
  dismissPageError();
  noteFollowedLink(hash);
  const visit = startVisit();
  const reopen = recordingLinks.get(hash);
  if (reopen) return reopen();
  const repaired = repairLink(hash);
  if (isGallery(repaired)) {
    present(false);
    player.setState(pause);
    current.setState(enterGallery);
    current.setState({ notices: followGallery(repaired) });
    theme.setState(fixTheme(undefined));
    return;
  }
  const page = parsePageRoute(repaired);
  if (page) {
    // Of these screens, only a sketch can be presented or embedded.
    const view = page.place === 'sketch' ? new URLSearchParams(page.query) : null;
    present(view !== null && (presenting.getState().on || view.get('present') === '1'));
    player.setState(pause);
    protocolStore.setState(NO_PROTOCOL);
    theme.setState(fixTheme((view?.has('embed') && view.get('theme')) || undefined));
    current.setState(enterPage(page));
    return;
  }
  const explored = parseExploreHash(repaired);
  const [link, place] =
    explored === null ? ([hash, 'lab'] as const) : ([explored, 'explore'] as const);
  const given =
    (!lacksCourseRules() && tryParseLink(link)) || (await parseAfterLoading(link, visit));
  if (!given) return;
  if (given.ok) courseRules.getState()?.resumeCourse(given.value);
  const refusal = given.ok && courseRules.getState()?.findLinkRefusal(hash, given.value);
  if (refusal) return current.setState(showProblem(refusal));
  const parsed = place === 'explore' ? upgradeLink(given) : given;
  if (parsed !== given) awaited = { hash: link, notices: [SEARCHED_TODAY] };
  const open = (lessons: readonly LessonCard[], signal = visit) =>
    place === 'lab' && parsed.ok && opensLiveScreen(parsed.value)
      ? followLiveLink(link, parsed.value, lessons, signal)
      : followLink(link, parsed, place, lessons);
  const id = parsed.ok ? parsed.value.spec.scenario : '';
  const hasOwnCards = isModelId(id) || isLiveId(id);
  if (!parsed.ok || (id !== PROTOCOL_ID && !hasOwnCards)) return open(CARDS);
  // A pending run keeps the link in the address bar while the sandbox or the models load.
  const spec = { variant: '', seed: 0, ...parsed.value.spec };
  current.setState(beginRun({ spec, history: NO_HISTORY }));
  try {
    if (hasOwnCards) {
      const cards = await loadCardsFor(id);
      return visit.aborted ? undefined : await open(cards);
    }
    const isEmbed = place === 'lab' && parsed.value.view.embed === true;
    const isLesson = place === 'lab' && isStudentsLink(parsed.value);
    await followProtocol({ spec: parsed.value.spec, isEmbed, isLesson, open }, visit);
  } catch (error) {
    reportRunFailure(error);
  }
}

/** A lesson's question comes first, because the live screen would show its answer. */
function opensLiveScreen(link: ParsedLink): boolean {
  return opensLive(link) && (isLiveId(link.spec.scenario) || !needsQuestion(link));
}

/**
 * Loads the parser and the open course's rules. Returns null if that fails, or if the user has
 * navigated elsewhere meanwhile.
 */
async function parseAfterLoading(
  link: string,
  visit: AbortSignal,
): Promise<Result<ParsedLink> | null> {
  // A pending run, of a lesson that is not known yet, keeps the link in the address bar.
  const spec = { scenario: '', variant: '', seed: 0, parameters: {}, interventions: [] };
  current.setState(beginRun({ spec, history: NO_HISTORY }));
  try {
    const [parseLink] = await Promise.all([loadLinkParser(), loadCourseRules()]);
    return visit.aborted ? null : parseLink(link);
  } catch (error) {
    if (!visit.aborted) reportRunFailure(error);
    return null;
  }
}

type ProtocolFollower = (link: ProtocolLink, visit: AbortSignal) => Promise<void>;
let followProtocol: ProtocolFollower = async () => undefined;

/** Sets the function that follows a link with code. */
export function onProtocolLink(follower: ProtocolFollower): void {
  followProtocol = follower;
}

export interface LiveLink {
  readonly link: Link;
  /** The cards among which the link's lesson was found. */
  readonly systems: readonly LessonCard[];
}

type LiveFollower = (link: LiveLink, visit: AbortSignal) => Promise<void>;
let followLive: LiveFollower = async () => undefined;

/** Sets the function that opens the live screen. */
export function onLiveLink(follower: LiveFollower): void {
  followLive = follower;
}

async function followLiveLink(
  hash: string,
  parsed: ParsedLink,
  lessons: readonly LessonCard[],
  visit: AbortSignal,
): Promise<void> {
  const resolved = resolveLink(parsed, lessons);
  if (!resolved.ok) return current.setState(showProblem(toPageProblem(resolved.error, hash)));
  const { link } = resolved.value;
  current.setState(beginRun({ spec: link.spec, history: NO_HISTORY }));
  const systems = isLiveId(link.spec.scenario) ? lessons : [];
  await followLive({ link, systems }, visit).catch(reportRunFailure);
  if (!visit.aborted && awaited?.hash === hash) current.setState(addNotices(awaited.notices));
  awaited = null;
}

/** Opens the link read from a run file, and shows the file's notices with the run. */
export function followFile(hash: string, notices: readonly string[] = []): void {
  awaited = { hash, notices };
  location.hash = hash;
}

/** The notices to show when this link has opened. */
let awaited: { readonly hash: string; readonly notices: readonly string[] } | null = null;
onReset(() => (awaited = null));

const QUESTIONS_ARE_OFF = 'Questions are off in this tab. “Predict it first” turns them back on.';

async function followLink(
  hash: string,
  parsed: Result<ParsedLink>,
  place: RunRoute,
  lessons: readonly LessonCard[],
): Promise<void> {
  const resolved = parsed.ok ? resolveLink(parsed.value, lessons) : parsed;
  if (!resolved.ok) {
    current.setState(showProblem(toPageProblem(resolved.error, hash)));
    return;
  }
  const { link } = resolved.value;
  const latest = { spec: link.spec, history: NO_HISTORY };
  if (link.view.ask) skipsQuestions.set(false);
  const hasQuestion = place === 'lab' && parsed.ok && needsQuestion(parsed.value);
  const skips = skipsQuestions.isSet() && !courseRules.getState()?.withholdsAnswer(link.spec);
  const asks = hasQuestion && (link.view.stage !== undefined || !skips);
  // Only a link that names its seed or its fingerprint can be from an earlier release.
  const namesRun =
    parsed.ok &&
    link.spec.code === undefined &&
    (parsed.value.spec.seed ?? link.fingerprint) !== undefined;
  const before = current.getState().run?.fingerprint;
  const arrive = (shown: RunPayload, linked: LinkedRun) => {
    showLinkedRun(linked, link, place);
    if (awaited?.hash === hash) current.setState(addNotices(awaited.notices));
    awaited = null;
    if (hasQuestion && !asks) current.setState(addNotices([QUESTIONS_ARE_OFF]));
    // If a link has the fingerprint of the run on the screen, the user edited it in the address
    // bar.
    const isCurrent = [before, shown.fingerprint].includes(link.fingerprint ?? '');
    const isSuspect = namesRun && !isCurrent;
    const hasSkipped = (shown.skipped ?? []).length > 0;
    const outdated = { link, spec: shown.spec };
    // A corrected claim can change a verdict, and leave the fingerprint alone.
    const isSame = namesRun && link.fingerprint === shown.fingerprint;
    const mayDiffer = (isSuspect || isSame) && mayBeOutdated(link);
    const differs = isSuspect && link.fingerprint !== undefined;
    current.setState({ outdated: mayDiffer || differs || hasSkipped ? outdated : null });
    if (mayDiffer) explainLink(outdated, compareReplay(link, shown.fingerprint), hasSkipped);
  };
  let loadingStage: Promise<void> | undefined;
  const onRun = (shown: RunPayload): void => {
    loadingStage = loadStage(shown, link.view, (linked) => arrive(shown, linked));
  };
  await request(latest, onRun, { hash, asks });
  await loadingStage;
}

const NO_STAGES = 'The link names a stage of a lesson, but this run has no question.';

/** Loads the run of the link's stage, so that the question does not appear first. */
async function loadStage(
  shown: RunPayload,
  view: LinkView,
  arrive: (linked: LinkedRun) => void,
): Promise<void> {
  const whole = openRun(shown);
  const { question } = shown;
  const stage = view.stage === LAB_STAGE ? undefined : view.stage;
  if (!question) return arrive({ whole, asking: null, notice: stage && NO_STAGES });
  const { isRevealed, example: wanted, notice } = readStage(whole, view, question);
  const given = isRevealed ? readEntryAnswer(whole) : null;
  const show = (example: ExampleRun | null): void =>
    arrive({ whole, asking: { question, whole, given, isRevealed, example }, notice });
  return wanted ? requestExample(wanted.shows, wanted.spec, show) : show(null);
}

/** Requests a run that a lesson shows besides its question's. */
export function requestExample(
  shows: ExampleRun['shows'],
  spec: RunSpec,
  arrive: (example: ExampleRun) => void,
): Promise<void> {
  return request(
    { spec, history: NO_HISTORY },
    (shown) => arrive({ shows, whole: openRun(shown), question: shown.question }),
    { hash: '', asks: true, isIntroduction: shows === 'introduction' },
  );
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
    else if (replay.same !== false && !hasSkipped) current.setState({ outdated: null });
  }, reportPageError);
}

/**
 * Opens Explore for the current run.
 * @param claim the claim to explore; defaults to the open one, if any
 * @param exploreFields the link fields of Explore's sections, which may start a search
 */
export function explore(claim = player.getState().claim, exploreFields = {}): void {
  const enter = (): void => {
    player.setState(pause);
    player.setState({ claim, order: 0 });
    current.setState({ place: 'explore', exploreFields });
    notifyNavigated();
  };
  const { run, history } = current.getState();
  if (!run || !hasSpec(run) || !hasOldRules(run.spec.code)) return enter();
  void request({ spec: upgradeSpec(run.spec), history }, (shown) => {
    const today = openRun(shown);
    current.setState({ comparedSpec: null });
    showNewRun(today, arriveByLink(today, {}, true).player, 'explore');
    current.setState(addNotices([SEARCHED_TODAY]));
    enter();
  });
}

/** Returns from Explore to the same position in the lab. */
export function stopExploring(): void {
  current.setState({ place: 'lab' });
  notifyNavigated();
}

/**
 * Calls back when the user moves to another run or route. Each such move gets a browser history
 * entry.
 */
export function onNavigated(callback: () => void): void {
  navigationCallback = callback;
}

/** Reports a move to another run or route. */
export function notifyNavigated(): void {
  navigationCallback();
}

let navigationCallback: () => void = () => undefined;
let requested: PendingRequest<RunPayload> | null = null;
let correctionRequest: PendingRequest<unknown> | null = null;

interface LinkContext {
  readonly hash: string;
  /** True to include the lesson's question. */
  readonly asks: boolean;
  /** True for “How it works”, in place of the spec's own run. */
  readonly isIntroduction?: boolean;
}

const NO_LINK: LinkContext = { hash: '', asks: false };

/** Requests a run. The response is discarded if another request replaces this one. */
export async function request(
  latest: RunRequest,
  arrive: (shown: RunPayload) => void,
  context = NO_LINK,
): Promise<void> {
  cancelRequests();
  dismissPageError();
  const { spec } = latest;
  // A link from elsewhere opens its run, and a later answer then gets a flag.
  const isOwnMove = context.hash === '' && !context.isIntroduction;
  const refusal = isOwnMove && courseRules.getState()?.findRefusal(spec);
  if (refusal) return current.setState(showProblem(refusal));
  current.setState(beginRun(latest));
  const pending = context.isIntroduction
    ? requestIntroduction(spec.scenario)
    : requestRun(spec, context.asks, latest.mayGoOn);
  requested = pending;
  try {
    receive(await pending.answer, arrive, context);
  } catch (error) {
    reportRunFailure(error);
  }
}

function receive(
  response: Result<RunPayload>,
  arrive: (run: RunPayload) => void,
  { hash, isIntroduction }: LinkContext,
): void {
  requested = null;
  if (!response.ok) {
    const { error, line, file } = response;
    current.setState(showProblem({ ...toPageProblem(error, hash), line, file }));
    return;
  }
  const rules = isIntroduction ? null : courseRules.getState();
  arrive(rules ? rules.applyCourseHiding(response.value) : response.value);
  current.setState(addNotices(response.value.skipped));
}

/** Cancels all pending requests. */
export function cancelRequests(): void {
  requested?.stop();
  requested = null;
  correctionRequest?.stop();
  correctionRequest = null;
}
