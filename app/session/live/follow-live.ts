/** Opens a link on the live screen, and closes the run when the user leaves the screen. */
import { writeLink } from '../../../sim-core/spec/link.ts';
import { compareReplay, type Replay } from '../../../sim-core/spec/replay.ts';
import { mayBeOutdated } from '../../../sim-core/spec/stamp.ts';
import { fixTheme, theme } from '../../ui/controls/theme.ts';
import { reportPageError } from '../../ui/failures/page-error.ts';
import { prefersReducedMotion } from '../../ui/page/motion.ts';
import { onLiveAddress, replaceAddress } from '../address.ts';
import { requestCorrection } from '../client.ts';
import { current, enterPage, showProblem, type OutdatedLink } from '../current.ts';
import { toPageProblem } from '../page-problem.ts';
import { player, START } from '../player.ts';
import { present } from '../presenting.ts';
import type { LiveLink } from '../visit.ts';
import { startClock } from './clock.ts';
import { describeNotApplied, pauseLive, seekLive } from './controls.ts';
import { recallRun, rememberRun } from './left-runs.ts';
import { buildLiveHash, getLiveFields, live, NO_LIVE_RUN } from './live.ts';
import { cancelTasks, enqueue, replaceRun } from './requests.ts';
import { opening } from '../opening.ts';
import { getChosenSuggestion } from './chosen-suggestion.ts';
import { showIntro } from './shown-caption.ts';
import { isStudentsLink } from '../../model/run/stage.ts';

startClock();
onLiveAddress(buildAddress);
current.subscribe((now, before) => {
  // The run stays on the screen while another loads, but it must not move that one's playhead.
  if (now.pending && !before.pending) stopRun();
  if (before.place !== 'live' || now.place === 'live') return;
  stopRun();
  live.setState(NO_LIVE_RUN);
});
// A panel's link to an event moves the playhead there.
player.subscribe(({ stepped, at }, before) => {
  const isJump = stepped !== null && stepped !== before.stepped;
  const { place, pending } = current.getState();
  if (isJump && place === 'live' && !pending) void seekLive(at);
});
addEventListener('pagehide', replaceAddress);
document.addEventListener('visibilitychange', () => {
  if (document.hidden && live.getState().isPlaying) void pauseLive();
});

/** Keeps an older or mismatched link while its notice shows, so that a reload shows it again. */
function buildAddress(): string | null {
  const { outdated, replay } = current.getState();
  const isUnchanged = outdated?.fingerprint === live.getState().view?.fingerprint;
  const hasNotice = replay?.same === false || replay?.correction;
  if (!outdated || !hasNotice || !isUnchanged) return buildLiveHash();
  return writeLink({ ...outdated.link, view: getLiveFields() });
}

function stopRun(): void {
  rememberRun();
  cancelTasks();
  if (live.getState().isPlaying) live.setState({ isPlaying: false });
}

export async function followLive({ link, systems }: LiveLink, visit: AbortSignal): Promise<void> {
  const { spec, view: fields } = link;
  // Go live opens an edited lesson at time 0. A link to a paused run has its fingerprint.
  const opensAt = fields.time ?? spec.ends;
  const isNew = opensAt === undefined || (opensAt === 0 && link.fingerprint === undefined);
  if (isNew) getChosenSuggestion(spec.scenario).set(null);
  stopRun();
  const abandoned = new Promise<null>((done) => visit.addEventListener('abort', () => done(null)));
  let isLoading = true;
  visit.addEventListener('abort', () => isLoading && cancelTasks());
  const request = { spec, ...(fields.time !== undefined && { at: fields.time }) };
  const view = await Promise.race([enqueue(() => replaceRun(request)), abandoned]);
  isLoading = false;
  if (!view) return;
  if (!view.ok) {
    const problem = toPageProblem(view.error, location.hash);
    return current.setState(showProblem({ ...problem, line: view.line, file: view.file }));
  }
  const { fingerprint } = view.value;
  const replay = compareReplay(link, fingerprint);
  const outdated = { link, spec, fingerprint };
  player.setState({ ...START, show: 'topology', at: view.value.at });
  present(fields.present === true);
  theme.setState(fixTheme(fields.embed ? fields.theme : undefined));
  current.setState({
    ...enterPage({ place: 'live', query: '' }),
    run: null,
    against: null,
    comparedSpec: null,
    outdated: replay.same === false ? outdated : null,
    replay: replay.same === null ? null : replay,
    notices: describeNotApplied(view.value),
    embed: fields.embed === true,
    forStudents: isStudentsLink(link),
  });
  const isStill = opening.getState().isScripted || prefersReducedMotion() || document.hidden;
  const recalled = recallRun(spec);
  live.setState({
    systems,
    ...recalled,
    isPlaying: (isNew || recalled.isPlaying) && !isStill,
    speed: fields.speed ?? 1,
    refusal: null,
  });
  if (isNew) showIntro();
  if (replay.same !== null && spec.code === undefined && mayBeOutdated(link))
    addCorrection(outdated, replay);
}

/** An action or another visit replaces `replay`, and the answer is then ignored. */
function addCorrection(outdated: OutdatedLink, replay: Replay): void {
  requestCorrection(outdated.link).answer.then((response) => {
    if (!response.ok || !response.value || current.getState().replay !== replay) return;
    current.setState({ outdated, replay: { ...replay, correction: response.value } });
    replaceAddress();
  }, reportPageError);
}
