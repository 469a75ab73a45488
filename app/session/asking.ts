/**
 * Prediction flow. A lesson asks its question first, then plays the run to the answer. Users can
 * also skip the question.
 *
 * Until the user answers, the page holds only the start of the run, so that the tables, the
 * inspector and the URL cannot reveal the outcome. The worker derives the question and its answer
 * from the run.
 */
import type { PosedQuestion } from '../../sim-core/lesson/question.ts';
import { listPicked, type LessonAnswer } from '../../sim-core/teaching/answer.ts';
import { storeInEntry } from '../ui/page/address-bar.ts';
import { createTabFlag, type TabFlag } from '../ui/page/tab-flag.ts';
import { truncateRun, viewForQuestion, viewForAnswer } from '../model/run/question-state.ts';
import type { ExampleRun, QuestionState, GivenChoice } from '../model/run/question-state.ts';
import type { OpenRun } from '../model/run/open-run.ts';
import { getOpeningAxis } from '../model/run/story-view.ts';
import { getViewEnd } from '../model/axis/view.ts';
import { current } from './current.ts';
import { noteRateGuess, notePrediction } from './notebook.ts';
import { player, START, type Player } from './player.ts';

/**
 * Returns the initial state for a question. The run is cut off at the question and plays from its
 * start.
 */
export function arriveAsking(
  whole: OpenRun,
  question: PosedQuestion,
  reducedMotion: boolean,
): { readonly asking: QuestionState; readonly run: OpenRun; readonly player: Player } {
  const asking: QuestionState = { question, whole, given: null, isRevealed: false, example: null };
  const run = truncateRun(whole, question.stop);
  const axis = getOpeningAxis(whole);
  const view = viewForQuestion(asking, axis);
  const from = Math.max(0, Math.floor(view.from));
  const { ends } = run.trace;
  const playback = reducedMotion ? { at: ends } : { at: Math.min(from, ends), playing: true };
  return { asking, run, player: { ...START, axis, view, ...playback } };
}

/** Records the user's prediction, and plays the run until the answer is visible. */
export function predict(given: GivenChoice, reducedMotion: boolean): void {
  const { asking } = current.getState();
  if (!asking || asking.given) return;
  const answer = toLessonAnswer(asking, given);
  const earlier = answer && notePrediction(answer);
  const recorded = earlier ? { ...given, firstPicked: listPicked(earlier) } : given;
  storeInEntry({ fingerprint: asking.whole.fingerprint, given: recorded } satisfies EntryAnswer);
  playToAnswer(asking, recorded, reducedMotion);
}

/** An answer, as it is stored with the browser's history entry. */
interface EntryAnswer {
  readonly fingerprint: string;
  readonly given: GivenChoice;
}

/** After a reload or Back, shows the answer that was given in this history entry, if any. */
export function restoreAnswer(): void {
  const { asking } = current.getState();
  // Only this page writes the state of its history entries.
  const stored = history.state as EntryAnswer | null;
  if (asking && stored?.fingerprint === asking.whole.fingerprint)
    playToAnswer(asking, stored.given, true);
}

/** Hides the answer again, for a presenter who went too far. */
export function askAgain(): void {
  const { asking } = current.getState();
  if (!asking?.given) return;
  const arrived = arriveAsking(asking.whole, asking.question, true);
  storeInEntry(null);
  player.setState(arrived.player);
  current.setState({ run: arrived.run, asking: arrived.asking });
}

function playToAnswer(asking: QuestionState, given: GivenChoice, reducedMotion: boolean): void {
  const { whole, question } = asking;
  const until = whole.trace.at(question.answer.shows);
  const at = whole.trace.at(question.stop);
  const playback =
    reducedMotion || until <= at ? { at: until } : { at, playing: true, pauseAt: until };
  // Update the player first, so that its state never refers to a different run than the one shown.
  player.setState(({ axis }) => ({
    ...START,
    view: viewForAnswer(asking, axis),
    axis,
    ...playback,
  }));
  current.setState({ run: withoutVerdicts(whole), asking: { ...asking, given } });
  revealWhenReached();
}

/** Removes the verdicts, which would reveal the outcome during playback. */
function withoutVerdicts(run: OpenRun): OpenRun {
  return { ...run, verdicts: [], measured: [], conflict: null, solved: null };
}

/** Records the user's guess of how many of 100 runs have this outcome. */
export function guessRate(often: number): void {
  const { asking } = current.getState();
  const answer = asking?.given && toLessonAnswer(asking, asking.given);
  if (answer) noteRateGuess(answer, often);
}

/** Returns null if no choice was picked. */
function toLessonAnswer(
  { whole, question }: QuestionState,
  given: GivenChoice,
): LessonAnswer | null {
  const { scenario: lesson, variant, seed, parameters } = whole.spec;
  const [choice] = given.picked;
  if (choice === undefined) return null;
  const possible = given.picked.toSorted((a, b) => a - b);
  const choices = question.possibilities ? { possible } : { choice };
  return { lesson, variant, seed, parameters, ...choices, sure: given.sure };
}

/** Shows the answer to this question at once, and stores nothing. */
export function skipQuestion(): void {
  predict({ picked: [], sure: 'guess' }, true);
}

/** Shows a run's figure with the answer. Null returns to the question's own run. */
export function showExample(example: ExampleRun | null): void {
  const { asking } = current.getState();
  if (!asking?.isRevealed) return;
  const { whole } = example ?? asking;
  const axis = getOpeningAxis(whole);
  const view = viewForAnswer(example ?? asking, axis);
  player.setState({ ...START, axis, view, at: getViewEnd(view, whole.trace) });
  current.setState({ run: whole, pending: null, asking: { ...asking, example } });
}

/** Opens the full lab with the run on the screen, at the current position. */
export function openInLab(): void {
  const { asking } = current.getState();
  if (asking?.given) current.setState({ run: (asking.example ?? asking).whole, asking: null });
}

/** Reveals the answer when playback reaches it. */
export function startAsking(): void {
  player.subscribe(revealWhenReached);
}

function revealWhenReached(): void {
  const { asking } = current.getState();
  if (!asking?.given || asking.isRevealed) return;
  const { at, playing, axis } = player.getState();
  const { trace } = asking.whole;
  if (playing || at < trace.at(asking.question.answer.shows)) return;
  current.setState({ run: asking.whole, asking: { ...asking, isRevealed: true } });
  // The playhead goes to the end of the figure, because the diagram fades what comes after it.
  const view = viewForAnswer(asking, axis);
  player.setState({ view, at: getViewEnd(view, trace), stepped: null });
}

/** Set while the user skips all questions in this tab. */
export const skipsQuestions: TabFlag = createTabFlag('lightcone.shown');
