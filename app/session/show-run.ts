/** Puts a run on the screen, with its place, its player and its notices. */
import type { Link } from '../../sim-core/spec/link.ts';
import { compareReplay } from '../../sim-core/spec/replay.ts';
import { prefersReducedMotion } from '../ui/page/motion.ts';
import { player, type Player } from './player.ts';
import { fixTheme, theme } from '../ui/controls/theme.ts';
import { arriveByLink } from './arrive.ts';
import { arriveAtQuestion, arriveAtStep } from './asking.ts';
import { present, readSlide } from './presenting.ts';
import { toComparedSpec } from './compared-spec.ts';
import { updateComparison } from './pair-view.ts';
import { collectNotices, current } from './current.ts';
import { NO_HISTORY } from './undo/history.ts';
import { recallHistory } from './undo/stored-history.ts';
import type { OpenRun } from '../model/run/open-run.ts';
import type { QuestionState } from '../model/run/question-state.ts';
import { isStudentsLink } from '../model/run/stage.ts';
import { OVERVIEW, readStep } from '../model/run/opening-step.ts';
import { canChooseStep } from './opening.ts';

/** The routes that show a run. */
export type RunRoute = 'lab' | 'explore';

export interface LinkedRun {
  readonly whole: OpenRun;
  readonly asking: QuestionState | null;
  readonly notice: string | undefined;
}

export function showLinkedRun(
  { whole, asking, notice }: LinkedRun,
  link: Link,
  place: RunRoute,
): void {
  const isStill = prefersReducedMotion() || place === 'explore';
  const isFree = place === 'lab' && canChooseStep(link.view, asking);
  const { against, step: named = OVERVIEW } = link.view;
  const step = readStep(asking?.example?.whole ?? whole, isFree && !against ? undefined : named);
  const view = step === null ? link.view : { ...link.view, step };
  const {
    run,
    player: arrived,
    notices,
  } = !asking
    ? { run: whole, ...arriveByLink(whole, view, isStill) }
    : asking.isRevealed
      ? arriveAtStep(asking, step)
      : arriveAtQuestion(asking, isStill);
  const replay = compareReplay(link, whole.fingerprint);
  current.setState({ comparedSpec: against ? toComparedSpec(against) : null });
  setRun(run, arrived, place, asking);
  void updateComparison(isFree);
  current.setState({
    replay: replay.same === null ? null : replay,
    notices: [...(notice ? [notice] : []), ...notices, ...collectNotices(run)],
    history: asking ? NO_HISTORY : recallHistory(run.spec),
    linkView: view,
    exploreFields: link.explore ?? {},
    embed: link.view.embed === true,
    forStudents: place === 'lab' && isStudentsLink(link),
    challenge: link.view.challenge ?? null,
  });
  theme.setState(fixTheme(link.view.embed ? link.view.theme : undefined));
  if (link.view.present) present(true, asking ? undefined : readSlide(link.view, run.spec));
}

export function showNewRun(run: OpenRun, arrived: Player, place: RunRoute = 'lab'): void {
  setRun(run, arrived, place, null);
  void updateComparison();
}

/** Updates the player first, so that the new run is not drawn with the old run's event numbers. */
function setRun(
  run: OpenRun,
  arrived: Player,
  place: RunRoute,
  asking: QuestionState | null,
): void {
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
    asking,
  });
}
