/** Asking before showing: a prediction, the run played on to its answer, and ways past all that. */
import type { PosedQuestion } from '../../sim-core/run/question.ts';
import { beginningOf, stretchAsked, stretchTold } from '../run/asking.ts';
import type { Asking, GivenChoice } from '../run/asking.ts';
import type { OpenRun } from '../run/open-run.ts';
import { arriveByLink } from './arrive.ts';
import { current } from './current.ts';
import { noteOften, notePrediction } from './notebook.ts';
import { player, START, type Player } from './player.ts';

/** Where a visitor stands in a run that is asked about: at its beginning, which plays. */
export function arriveAsking(
  whole: OpenRun,
  question: PosedQuestion,
  still: boolean,
): { readonly asking: Asking; readonly run: OpenRun; readonly player: Player } {
  const asking: Asking = { question, whole, given: null, told: false };
  const run = beginningOf(whole, question.stop);
  const view = stretchAsked(asking, START.axis);
  const from = Math.max(0, Math.floor(view.from));
  const { ends } = run.trace;
  const moves = still ? { at: ends } : { at: Math.min(from, ends), playing: true };
  return { asking, run, player: { ...START, view, ...moves } };
}

/** The visitor has predicted: now the run goes on, until the answer can be seen. */
export function predict(given: GivenChoice, still: boolean): void {
  const { asking } = current.getState();
  if (!asking || asking.given) return;
  const { whole, question } = asking;
  const { scenario: lesson, variant, seed, parameters } = whole.spec;
  const { choice, sure } = given;
  const earlier =
    choice === null ? null : notePrediction({ lesson, variant, seed, parameters, choice, sure });
  const recorded = earlier ? { ...given, firstChoice: earlier.choice } : given;
  const until = whole.trace.at(question.answer.shows);
  const at = whole.trace.at(question.stop);
  const moves = still || until <= at ? { at: until } : { at, playing: true, pauseAt: until };
  // The player first: what is on the screen is of the run that it knows.
  player.setState(({ view, axis }) => {
    return { ...START, view: view && stretchTold(asking, view, axis), axis, ...moves };
  });
  current.setState({ run: unjudged(whole), asking: { ...asking, given: recorded } });
  tellWhenSeen();
}

/** While it plays on, its verdicts would tell how it ends. */
function unjudged(run: OpenRun): OpenRun {
  return { ...run, verdicts: [], measured: [], conflict: null, solved: null };
}

/** How many of a hundred runs were guessed to end so. */
export function guessOften(often: number): void {
  const { asking } = current.getState();
  const { choice = null, sure = 'guess' } = asking?.given ?? {};
  if (!asking || choice === null) return;
  const { scenario: lesson, variant, seed, parameters } = asking.whole.spec;
  noteOften({ lesson, variant, seed, parameters, choice, sure }, often);
}

/** All of the run at once, and of those that are opened after it. */
export function showAtOnce(): void {
  remember(true);
  const { asking } = current.getState();
  if (!asking) return;
  player.setState(arriveByLink(asking.whole, {}, true).player);
  current.setState({ run: asking.whole, asking: null });
}

/** Into the lab, where the visitor stands. */
export function lookInside(): void {
  const { asking } = current.getState();
  if (asking?.given) current.setState({ run: asking.whole, asking: null });
}

/** From the player's last move on the answer is there to be seen. */
export function startAsking(): void {
  player.subscribe(tellWhenSeen);
}

function tellWhenSeen(): void {
  const { asking } = current.getState();
  if (!asking?.given || asking.told) return;
  const { at, playing } = player.getState();
  const { trace } = asking.whole;
  if (playing || at < trace.at(asking.question.answer.shows)) return;
  current.setState({ run: asking.whole, asking: { ...asking, told: true } });
}

const KEY = 'lightcone.shown';

/** Whether this visitor would rather see lessons at once, for as long as this visit. */
export function wantsAllShown(): boolean {
  try {
    return sessionStorage.getItem(KEY) !== null;
  } catch {
    return false;
  }
}

/** A visitor who asks for a question wants the next ones as well. */
export function askFirstAgain(): void {
  remember(false);
}

/** Without storage it is forgotten with the next lesson. */
function remember(shown: boolean): void {
  try {
    if (shown) sessionStorage.setItem(KEY, '1');
    else sessionStorage.removeItem(KEY);
  } catch {
    return;
  }
}
