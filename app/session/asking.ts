/**
 * Lesson flow: the view state of each stage, from "How it works" and the question to the answer and
 * the fix.
 *
 * Until the user answers, the page holds only the start of the run, so that the tables, the
 * inspector and the URL cannot reveal the outcome. The worker derives the question and its answer
 * from the run.
 */
import { count } from '../../sim-core/base/text/format.ts';
import { storeInEntry } from '../ui/page/address-bar.ts';
import { createTabFlag, type TabFlag } from '../ui/page/tab-storage.ts';
import { findFrame } from '../model/figure/frames/frames.ts';
import { getStorySteps } from '../model/figure/steps.ts';
import { truncateRun, viewForQuestion, viewForAnswer } from '../model/run/question-state.ts';
import type { QuestionState, GivenChoice } from '../model/run/question-state.ts';
import type { OpenRun } from '../model/run/open-run.ts';
import { getOpeningAxis } from '../model/run/story-view.ts';
import { getViewEnd } from '../model/axis/view.ts';
import { START, type Player } from './player.ts';
import { showStep } from './story-steps.ts';

export interface StageArrival {
  /** The run on the screen. */
  readonly run: OpenRun;
  readonly player: Player;
  readonly notices: readonly string[];
}

/** Cuts the run off at the question, and plays it from its start. */
export function arriveAtQuestion(asking: QuestionState, reducedMotion: boolean): StageArrival {
  const run = truncateRun(asking.whole, asking.question.stop);
  const axis = getOpeningAxis(asking.whole);
  const view = viewForQuestion(asking, axis);
  const from = Math.max(0, Math.floor(view.from));
  const { ends } = run.trace;
  const playback = reducedMotion ? { at: ends } : { at: Math.min(from, ends), playing: true };
  return { run, player: { ...START, axis, view, ...playback }, notices: [] };
}

/** Shows a frame of any other stage, or with null its overview. */
export function arriveAtStep(asking: QuestionState, step: number | null): StageArrival {
  const shown = asking.example ?? asking;
  const run = shown.whole;
  const axis = getOpeningAxis(run);
  const view = viewForAnswer(shown, axis);
  // The playhead goes to the end of the figure, because the diagram fades what comes after it.
  const overview = { ...START, axis, view, at: getViewEnd(view, run.trace) };
  if (step === null) return { run, player: overview, notices: [] };
  if (findFrame(run, step))
    return { run, player: { ...overview, ...showStep(run, step)(overview) }, notices: [] };
  const steps = count(getStorySteps(run).length, 'step');
  const notice = `The link points at step ${step}, but this run has ${steps}.`;
  return { run, player: overview, notices: [notice] };
}

/** An answer, as it is stored with the browser's history entry. */
interface EntryAnswer {
  readonly fingerprint: string;
  readonly given: GivenChoice;
}

/** A link holds no answer, so the history entry keeps it for a reload or Back. */
export function storeEntryAnswer({ whole, given }: QuestionState): void {
  storeInEntry(given && ({ fingerprint: whole.fingerprint, given } satisfies EntryAnswer));
}

export function readEntryAnswer({ fingerprint }: OpenRun): GivenChoice | null {
  // Only this page writes the state of its history entries.
  const stored = history.state as EntryAnswer | null;
  return stored?.fingerprint === fingerprint ? stored.given : null;
}

/** Set while the user skips all questions in this tab. */
export const skipsQuestions: TabFlag = createTabFlag('lightcone.shown');
