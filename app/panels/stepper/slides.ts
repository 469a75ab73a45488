/**
 * Slide order of a presented run, which one clicker button can follow to the end of a course:
 *
 *     steps → overview → concept → the fix and its steps → the course's questions → next lesson
 */
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { describeNextStop } from '../story/next-stop.ts';
import type { OpenRecording, OpenRun } from '../../model/run/open-run.ts';
import { getStorySteps } from '../../model/figure/steps.ts';
import { findFix } from '../../model/run/race.ts';
import { getViewEnd } from '../../model/axis/view.ts';
import { course, listStopsAfter } from '../../session/course.ts';
import { current } from '../../session/current.ts';
import { findLessonPosition, linkToCourseStep } from '../../session/next-lesson.ts';
import { player, START, type Player } from '../../session/player.ts';
import { present, presenting } from '../../session/presenting.ts';
import { parsePageRoute } from '../../session/routes.ts';
import { beginStory, stepInStory } from '../../session/story-steps.ts';
import { findStoryView, getOpeningAxis } from '../../model/run/story-view.ts';
import { vary } from '../../session/change-run.ts';
import { createStore } from '../../ui/page/state.ts';

/** A text that replaces the step's caption. */
export interface TextSlide {
  readonly title: string;
  readonly text: string;
  /** True for a teacher's text, which has no markup. */
  readonly isPlain?: true;
  /** The course step that the slide announces. */
  readonly href?: string;
}

export interface SlideState {
  /** `intro` precedes the steps of the fix. A number is an index into the closing slides. */
  readonly at: 'intro' | 'steps' | number;
  /** While the fix is shown: the run that it fixes. */
  readonly fixes: RunSpec | null;
}

const AT_STEPS: SlideState = { at: 'steps', fixes: null };

export const slides = createStore<SlideState>(() => AT_STEPS);

current.subscribe((now, before) => {
  if (now.run !== before.run) slides.setState(AT_STEPS);
});
presenting.subscribe(() => slides.setState(AT_STEPS));

/** Returns the text slide on the screen, or null during the steps. */
export function getTextSlide(run: OpenRun, state: SlideState): TextSlide | null {
  const { at } = state;
  if (at === 'intro')
    return { title: `The fix: ${run.variant.title}.`, text: run.lesson.fix?.text ?? '' };
  return at === 'steps' ? null : (listClosingSlides(run, state)[at] ?? null);
}

export interface Move {
  /** Label of the button that makes the move. */
  readonly label: string;
  readonly go: () => void;
}

/** Returns the move from the overview or from a text slide. There always is one. */
export function findNextMove(run: OpenRun, state: SlideState): Move {
  const { at } = state;
  if (at === 'intro') return { label: 'Next', go: beginSteps };
  const index = at === 'steps' ? 0 : at + 1;
  if (index < listClosingSlides(run, state).length)
    return { label: 'Continue', go: () => slides.setState({ at: index }) };
  const { variant, seed = run.spec.seed } = findFix(run) ?? {};
  if (variant) {
    const fixed = { ...run.spec, variant: variant.id, seed, interventions: [] };
    return {
      label: 'See the fix',
      go: () => void openSlide(fixed, { at: 'intro', fixes: run.spec }),
    };
  }
  const next = findNextLesson(state.fixes ?? run.spec);
  if (!next) return { label: 'Finish', go: () => present(false) };
  return { label: 'Next lesson', go: () => location.assign(next.href) };
}

/** Goes forward, unless the previous move is still loading its run. */
export function goForward(run: OpenRun): void {
  if (current.getState().pending) return;
  const state = slides.getState();
  if (state.at === 'steps' && player.getState().step !== null) stepInStory(1);
  else findNextMove(run, state).go();
}

export function goBack(run: OpenRun): void {
  if (current.getState().pending) return;
  const { at, fixes } = slides.getState();
  if (typeof at === 'number') slides.setState({ at: at === 0 ? 'steps' : at - 1 });
  else if (at === 'intro' && fixes) void openSlide(fixes, AT_STEPS);
  else if (fixes && (player.getState().step === 1 || getStorySteps(run).length === 0))
    slides.setState({ at: 'intro' });
  else stepInStory(-1);
}

/** Lists the slides between a run's last step and the next run. */
function listClosingSlides(run: OpenRun, { fixes }: SlideState): readonly TextSlide[] {
  const { concept, explanation } = run.lesson;
  // The course's step is the run that was fixed. The fix may be another of its steps.
  const step = fixes ?? run.spec;
  const fix = findFix(run);
  const summary =
    concept && explanation && !fixes ? [{ title: `${concept}.`, text: explanation }] : [];
  if (fix?.variant) return summary;
  const stops = (listStopsAfter(step) ?? []).filter(({ lesson }) => lesson === null);
  return [
    ...summary,
    ...(fix ? [{ title: 'Is there a fix?', text: fix.text }] : []),
    ...stops.map((stop) => {
      const title = `${describeNextStop(stop)}.`;
      const isQuestion = parsePageRoute(stop.href)?.place === 'teach';
      return { title, text: isQuestion ? stop.title : '', isPlain: true as const, href: stop.href };
    }),
    ...(findNextLesson(step) ? [] : [{ title: 'The end.', text: 'This was the last lesson.' }]),
  ];
}

function findNextLesson(spec: RunSpec): { readonly href: string } | null {
  const stops = listStopsAfter(spec);
  if (!stops) return findLessonPosition(spec.scenario).next;
  const next = stops.find(({ lesson }) => lesson !== null);
  const hrefs = course.getState().open?.stops.map(({ href }) => href) ?? [];
  return next ? { href: linkToCourseStep(next.href, hrefs) } : null;
}

function beginSteps(): void {
  slides.setState({ at: 'steps' });
  beginStory();
}

/** Opens another run of the lesson, with its whole figure drawn. */
async function openSlide(spec: RunSpec, state: SlideState): Promise<void> {
  let opened: OpenRecording | null = null;
  await vary(
    () => spec,
    (run): Player => {
      opened = run;
      const axis = getOpeningAxis(run);
      const view = findStoryView(run, axis);
      return { ...START, axis, view, at: getViewEnd(view, run.trace) };
    },
  );
  if (current.getState().run === opened) slides.setState(state);
}
