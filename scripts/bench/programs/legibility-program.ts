/**
 * The browser's part of the legibility section. It opens a link, presses the stepper's buttons as a
 * reader would, and scores the diagrams of every frame.
 */
import { listWitness, type RequiredEvent } from '../legibility/required-events.ts';
import { MAX_FRAMES, scoreFigure, type Figure } from '../legibility/score.ts';
import { listShownDiagrams, SURFACE, type ShownDiagram } from '../legibility/shown-diagrams.ts';
import type { ScreenScore } from '../legibility/summary.ts';

interface ScoreRequest {
  readonly link: string;
  /** For each diagram. Null for a counterexample, which must show its own witness. */
  readonly required: readonly (readonly RequiredEvent[])[] | null;
}

declare global {
  var scoreLink: (request: ScoreRequest) => Promise<ScreenScore>;
}

globalThis.scoreLink = async ({ link, required }) => {
  await openLink(link);
  const { frames, overview } = await stepThrough(required?.length ?? 1);
  const figures = overview.map((whole, index): Figure => ({
    frames: frames.map((diagrams) => diagrams[index]!),
    overview: whole,
    required: required?.[index] ?? listWitness(whole.trace, whole.verdicts),
  }));
  const failures = figures.flatMap((figure, index) => {
    const prefix = figures.length > 1 ? `in diagram ${index + 1}, ` : '';
    return scoreFigure(figure).map((one) => ({ ...one, reason: prefix + one.reason }));
  });
  const passesAlone = (acceptsBars: boolean): boolean =>
    figures.every((figure) => scoreFigure({ ...figure, frames: [] }, acceptsBars).length === 0);
  return {
    failures,
    isOverviewLegible: passesAlone(true),
    isOverviewLegibleWithoutBars: passesAlone(false),
  };
};

const STEPPER = '[role="group"][aria-label="Steps of the story"]';
const COUNTEREXAMPLE = 'section[aria-label="The shortest run"]';

async function openLink(link: string): Promise<void> {
  await waitUntil(() => 'lightcone' in window);
  const automation = Reflect.get(window, 'lightcone');
  // The previous screen's counterexample must not be taken for this one's.
  if (document.querySelector(COUNTEREXAMPLE)) await automation.open('#/');
  let isOpen = false;
  const opening = automation.open(link, { trust: true }).finally(() => (isOpen = true));
  await Promise.race([opening, waitUntil(() => isOpen || hasCounterexample())]);
  const { problem } = automation.state();
  if (problem) throw new Error(problem);
}

/** True once Explore has its final counterexample. Its other sections may still be computing. */
function hasCounterexample(): boolean {
  const has = (selector: string) => !!document.querySelector(`${COUNTEREXAMPLE} ${selector}`);
  return has(SURFACE) && !has('progress');
}

/** @param count the number of diagrams that the screen must have */
async function stepThrough(count: number) {
  const findMove = (name: string) => findButton(findFigure().querySelector(STEPPER), name);
  // A screen may open on a frame.
  for (let presses = 0; presses < MAX_FRAMES && findMove('Next'); presses++) {
    await press(findMove('Next'));
  }
  const overview = await readDiagrams(count);
  const frames: ShownDiagram[][] = [];
  await press(findMove('Step through'));
  while (frames.length < MAX_FRAMES && findMove('Next')) {
    frames.push(await readDiagrams(count));
    await press(findMove('Next'));
  }
  return { frames, overview };
}

/** Explore has further diagrams, outside its counterexample. */
function findFigure(): Element {
  return document.querySelector(COUNTEREXAMPLE) ?? document.body;
}

/** Waits until the diagrams have been laid out for the size that the step's sentence leaves. */
async function readDiagrams(count: number): Promise<ShownDiagram[]> {
  // Explore is a long page, which a reader scrolls until the diagram is in view.
  const surface = document.querySelector(`${COUNTEREXAMPLE} ${SURFACE}`);
  surface?.closest('figure')?.scrollIntoView({ block: 'center', behavior: 'instant' });
  await waitForRest();
  const before = listShownDiagrams(findFigure());
  await waitForRest();
  const diagrams = listShownDiagrams(findFigure());
  if (diagrams.some(({ scene }, index) => scene !== before[index]?.scene)) {
    return readDiagrams(count);
  }
  if (diagrams.length === count) return diagrams;
  throw new Error(`The screen has ${diagrams.length} diagrams, and should have ${count}.`);
}

function findButton(within: Element | null, name: string): HTMLElement | undefined {
  const buttons = [...(within?.querySelectorAll('button') ?? [])];
  return buttons.find(({ textContent }) => textContent?.trim() === name);
}

/** Does nothing if the screen lacks the button. */
async function press(button: HTMLElement | undefined): Promise<void> {
  button?.click();
  await waitForRest();
}

async function waitForRest(): Promise<void> {
  await new Promise(requestAnimationFrame);
  await waitUntil(() => document.body.hasAttribute('data-idle') || hasCounterexample());
}

async function waitUntil(isDone: () => boolean): Promise<void> {
  while (!isDone()) await new Promise(requestAnimationFrame);
}
