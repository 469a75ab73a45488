/**
 * Navigation. Follows URLs, requests runs and shows the results. A new request cancels the pending
 * one.
 *
 * An edit is an intervention in the run spec. The run is recomputed, and the previous run stays
 * visible behind it until dismissed.
 */
import { CARDS } from '../../scenarios/cards.ts';
import { wrong, type Result } from '../../sim-core/base/result.ts';
import type { LessonCard } from '../../sim-core/run/lesson.ts';
import { asksFirst, parseLink, type Link } from '../../sim-core/run/link.ts';
import { nearest } from '../../sim-core/base/nearest.ts';
import { compareReplay, type Replay } from '../../sim-core/run/replay.ts';
import { findLesson, resolveLink, resolveSpec } from '../../sim-core/run/resolve.ts';
import type { ComparedRun } from '../../sim-core/run/schema.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { followGallery, isGallery } from './wanted.ts';
import { exploredIn, pageIn } from './page-names.ts';
import { wantsNoMotion } from '../page/motion.ts';
import { breakDown, dismissBroken } from '../failures/broken.ts';
import { pause, player, type Player } from './player.ts';
import { fixTheme, theme } from '../controls/theme.ts';
import { arriveAfterIntervention, arriveByLink, arriveElsewhere, startOver } from './arrive.ts';
import { arriveAsking, askFirstAgain, wantsAllShown } from './asking.ts';
import { present } from './presenting.ts';
import { besideNext, bringOther, type Beside } from './beside.ts';
import { askCorrection, askRun, type PendingAnswer } from './client.ts';
import { asInCourse } from './course.ts';
import {
  addNotices,
  beginRun,
  failToRun,
  current,
  enterGallery,
  enterPage,
  meetProblem,
  type OutdatedLink,
  type PageProblem,
  type Wish,
} from './current.ts';
import {
  NO_HISTORY,
  redone,
  remember,
  undone,
  type Interventions,
  type Turned,
} from './history.ts';
import type { ShownRun } from '../worker/messages.ts';
import { openRun, type OpenRun, hasRecipe } from '../run/open-run.ts';

/** The fields that can differ between two runs of one lesson. */
export type Varied = Partial<Omit<RunSpec, 'scenario'>>;

/** Navigates to a URL fragment. Resolves when the result or an error is shown. */
export async function follow(hash: string): Promise<void> {
  stopAsking();
  dismissBroken();
  if (isGallery(hash)) {
    present(false);
    player.setState(pause);
    current.setState(enterGallery);
    current.setState({ notices: followGallery(hash) });
    theme.setState(fixTheme(undefined));
    return;
  }
  const page = pageIn(hash);
  if (page) {
    present(false);
    player.setState(pause);
    current.setState(enterPage(page));
    theme.setState(fixTheme(undefined));
    return;
  }
  const explored = exploredIn(hash);
  await followLink(explored ?? hash, explored === null ? 'lab' : 'explore');
}

/** Goes to the link of a run file, and shows the notices about the file beside its run. */
export function followFile(hash: string, notices: readonly string[] = []): void {
  fromFile = { hash, notices };
  location.hash = hash;
}

let fromFile: { readonly hash: string; readonly notices: readonly string[] } | null = null;

/** The routes that show a run. */
type RunPlace = 'lab' | 'explore';

async function followLink(hash: string, place: RunPlace): Promise<void> {
  const parsed = parseLink(hash);
  const resolved = parsed.ok ? resolveLink(parsed.value, CARDS) : parsed;
  if (!resolved.ok) {
    current.setState(meetProblem(problemOf(resolved.error, hash)));
    return;
  }
  const { link } = resolved.value;
  const wish = { spec: link.spec, history: NO_HISTORY };
  if (link.view.ask) askFirstAgain();
  const asks = place === 'lab' && parsed.ok && asksFirst(parsed.value) && !wantsAllShown();
  // Only a link that names its seed or its fingerprint can be from an earlier release.
  const mayBeOld = parsed.ok && (parsed.value.spec.seed ?? link.fingerprint) !== undefined;
  const before = current.getState().run?.fingerprint;
  const arrive = (shown: ShownRun) => {
    settleLink(shown, link, place);
    if (fromFile?.hash === hash) current.setState(addNotices(fromFile.notices));
    fromFile = null;
    // A link with the fingerprint of the run on the screen was edited in the address bar.
    const isCurrent = [before, shown.fingerprint].includes(link.fingerprint ?? '');
    const isSuspect = mayBeOld && !isCurrent;
    const hasSkipped = (shown.skipped ?? []).length > 0;
    const outdated = { link, spec: shown.spec };
    current.setState({ outdated: isSuspect || hasSkipped ? outdated : null });
    if (isSuspect) explainLink(outdated, compareReplay(link, shown.fingerprint), hasSkipped);
  };
  await request(wish, arrive, { hash, asks });
}

/** Adds the corrections that changed a link's run to its notice, once the worker has them. */
function explainLink(outdated: OutdatedLink, replay: Replay, hasSkipped: boolean): void {
  const shown = current.getState().replay;
  const question = askCorrection(outdated.link);
  explaining = question;
  question.answer.then((answer) => {
    const now = current.getState();
    const isOpen = now.run !== null && hasRecipe(now.run) && now.run.spec === outdated.spec;
    // The user may have dismissed the notice or opened another run meanwhile.
    if (!answer.ok || !isOpen || now.replay !== shown) return;
    if (answer.value) current.setState({ replay: { ...replay, correction: answer.value } });
    else if (replay.same === null && !hasSkipped) current.setState({ outdated: null });
  }, breakDown);
}

/**
 * Opens Explore for the current run.
 * @param claim the claim to explore; defaults to the open one, if any
 */
export function explore(claim = player.getState().claim): void {
  player.setState(pause);
  player.setState({ claim, order: 0 });
  current.setState({ place: 'explore' });
  moved();
}

/** Returns from Explore to the same position in the lab. */
export function stopExploring(): void {
  current.setState({ place: 'lab' });
  moved();
}

/**
 * Opens the same lesson with another variant, seed or parameters.
 * @param arrive computes the new view state; the default keeps the playhead time
 */
export async function vary(
  change: (spec: RunSpec) => Varied,
  arrive = arriveElsewhere,
): Promise<void> {
  const wish = newestWish();
  if (!wish) return;
  const { left, history } = wish;
  const spec = { ...wish.spec, ...change(wish.spec) };
  await request({ spec, history }, (shown) => {
    const run = openRun(shown);
    current.setState(({ comparedSpec }) => ({
      comparedSpec: comparedSpec && besideNext(run.spec, comparedSpec, left.spec),
    }));
    const place = current.getState().place === 'explore' ? 'explore' : 'lab';
    settle(run, arrive(run, player.getState(), left), place);
    // The edits carry over to the new run, so their history does too.
    current.setState({ history });
    moved();
  });
}

/**
 * Sets a text parameter and recomputes the run. Returns an error if the lesson rejects the value.
 * The run itself interprets the text.
 */
export function setText(name: string, text: string): Result<RunSpec> {
  const wish = newestWish();
  if (!wish) return wrong('There is no open run to change.');
  const { spec, left } = wish;
  const asked = resolveSpec(
    { ...spec, parameters: { ...spec.parameters, [name]: text } },
    left.lesson,
  );
  if (asked.ok) void vary(() => ({ parameters: asked.value.parameters }));
  return asked;
}

/** Opens another variant from the beginning and without edits, because it has its own story. */
export async function seeVariant(variant: string, others: Varied = {}): Promise<void> {
  await vary(
    () => ({ ...others, variant, interventions: [] }),
    (run, before, left) => ({
      ...arriveElsewhere(run, before, left),
      ...startOver(run, before.axis, wantsNoMotion()),
    }),
  );
}

/** Applies an edit to the run. Does nothing if `change` returns the same list. */
export async function intervene(change: (before: Interventions) => Interventions): Promise<void> {
  const wish = newestWish();
  if (!wish) return;
  const before = wish.spec.interventions;
  const interventions = change(before);
  if (interventions === before) return;
  const history = remember(wish.history, before);
  // Removing an edit needs no overlay, because the user has seen both runs.
  const isBack = interventions.length < before.length;
  await redo(wish, { interventions, history }, isBack);
}

export async function undo(): Promise<void> {
  const wish = newestWish();
  const turned = wish && undone(wish.history, wish.spec.interventions);
  if (turned) await redo(wish, turned, true);
}

export async function redoLast(): Promise<void> {
  const wish = newestWish();
  const turned = wish && redone(wish.history, wish.spec.interventions);
  if (turned) await redo(wish, turned, false);
}

/** Calls back when the user moves to another run or route, which deserves a history entry. */
export function onMoved(callback: () => void): void {
  moved = callback;
}

let moved: () => void = () => undefined;
let asked: PendingAnswer<ShownRun> | null = null;
let explaining: PendingAnswer<unknown> | null = null;

interface NewestWish extends Wish {
  /** The run on the screen. */
  readonly left: OpenRun;
}

/**
 * Returns the latest request, so that three key presses make three steps however many runs have
 * loaded meanwhile. A pending run of another lesson is ignored, because edits apply to the run on
 * the screen.
 */
function newestWish(): NewestWish | null {
  const { run: left, pending, history } = current.getState();
  if (!left || !hasRecipe(left)) return null;
  if (pending?.spec.scenario === left.spec.scenario) return { ...pending, left };
  return { spec: left.spec, history, left };
}

/** @param isBack true if the edit restores an earlier run, which needs no overlay */
async function redo(
  wish: NewestWish,
  { interventions, history }: Turned,
  isBack: boolean,
): Promise<void> {
  const { left } = wish;
  await request({ spec: { ...wish.spec, interventions }, history }, (shown) => {
    const run = openRun(shown);
    settle(run, arriveAfterIntervention(run, player.getState(), left));
    current.setState({ history, previousRun: isBack ? null : left, before: left });
    moved();
  });
}

interface Followed {
  readonly hash: string;
  /** True to include the lesson's question. */
  readonly asks: boolean;
}

const NOT_FOLLOWED: Followed = { hash: '', asks: false };

/** Requests a run. The response is discarded if another request replaces this one. */
async function request(
  wish: Wish,
  arrive: (shown: ShownRun) => void,
  { hash, asks } = NOT_FOLLOWED,
): Promise<void> {
  stopAsking();
  dismissBroken();
  current.setState(beginRun(wish));
  const question = askRun(wish.spec, asks);
  asked = question;
  try {
    receive(await question.answer, arrive, hash);
  } catch (error) {
    failToRun(error);
  }
}

function receive(answer: Result<ShownRun>, arrive: (run: ShownRun) => void, hash: string): void {
  asked = null;
  if (!answer.ok) {
    current.setState(meetProblem(problemOf(answer.error, hash)));
    return;
  }
  arrive(asInCourse(answer.value));
  current.setState(addNotices(answer.value.skipped));
}

/** Cancels all pending requests. */
export function stopAsking(): void {
  asked?.stop();
  asked = null;
  explaining?.stop();
  explaining = null;
}

function settleLink(shown: ShownRun, link: Link, place: RunPlace): void {
  const whole = openRun(shown);
  const asked = shown.question && arriveAsking(whole, shown.question, wantsNoMotion());
  const { player: arrived, notices } = asked
    ? { ...asked, notices: [] }
    : arriveByLink(whole, link.view, wantsNoMotion() || place === 'explore');
  const run = asked?.run ?? whole;
  const replay = compareReplay(link, run.fingerprint);
  current.setState({ comparedSpec: link.view.against ? otherIn(link.view.against) : null });
  settle(run, arrived, place);
  current.setState({
    replay: replay.same === null ? null : replay,
    notices: [...notices, ...noticesOf(run)],
    history: NO_HISTORY,
    embed: link.view.embed === true,
    asking: asked?.asking ?? null,
    challenge: link.view.challenge ?? null,
  });
  theme.setState(fixTheme(link.view.embed ? link.view.theme : undefined));
  if (link.view.present) present(true);
}

/** Updates the player first, so that the new run is not drawn with the old run's event numbers. */
function settle(run: OpenRun, arrived: Player, place: RunPlace = 'lab'): void {
  player.setState(arrived);
  current.setState({
    run,
    place,
    pending: null,
    problem: null,
    replay: null,
    notices: noticesOf(run),
    previousRun: null,
    before: null,
    asking: null,
  });
  void bringOther();
}

/** Extracts the compared run's spec from a link, without its view state. */
function otherIn({ variant, seed, interventions }: ComparedRun): Beside {
  return {
    ...(variant === undefined ? {} : { variant }),
    ...(seed === undefined ? {} : { seed }),
    ...(interventions === undefined ? {} : { interventions }),
  };
}

/**
 * Returns notices for edits that had no effect, and for the built-in claim that a run stays within
 * its limits, which no lesson lists.
 */
function noticesOf({ lesson, verdicts, notApplied }: OpenRun): readonly string[] {
  const listed = lesson.claims.map(({ name }) => name);
  const unlisted = verdicts.filter(({ claim }) => !listed.includes(claim));
  return [...notApplied, ...unlisted.map(({ sentence }) => sentence)];
}

function problemOf(sentence: string, hash: string): PageProblem {
  const lesson = nearestLesson(hash);
  const gallery = { title: 'See all lessons', href: '#/' };
  if (!lesson) return { sentence, links: [gallery] };
  const nearby = { title: `Open “${lesson.title}”`, href: `#/${lesson.id}` };
  return { sentence, links: [nearby, gallery] };
}

/** Returns the lesson whose id is closest to an invalid URL. */
function nearestLesson(hash: string): LessonCard | null {
  const written = /^#?\/?([^?]{0,100})/.exec(hash)?.[1] ?? '';
  const id = nearest(
    written,
    CARDS.map((lesson) => lesson.id),
  );
  const found = id === null ? null : findLesson(id, CARDS);
  return found?.ok ? found.value : null;
}
