/**
 * Slide order of a presented run, which one clicker button can follow to the end of a course:
 *
 *     the user's view → steps → overview → concept → the fix and its steps
 *       → the course's questions → next lesson
 */
import { withoutEdits, type RunSpec } from '../../../sim-core/spec/spec.ts';
import { describeNextStop } from '../story/next-stop.ts';
import type { OpenRecording, OpenRun } from '../../model/run/open-run.ts';
import { getStorySteps } from '../../model/figure/steps.ts';
import { findFix } from '../../model/run/race.ts';
import { getVariantSpec } from '../../model/run/stage.ts';
import { courseRules } from '../../session/course-rules.ts';
import { getViewEnd } from '../../model/axis/view.ts';
import { stopComparing } from '../../session/compare/comparison.ts';
import { canPresent, listStopsAfter } from '../../session/courses/presented-stops.ts';
import { addNotices, current } from '../../session/current.ts';
import { findLessonPosition, linkToCourseStep } from '../../session/next-lesson.ts';
import { player, START, type Player } from '../../session/player.ts';
import {
  AT_STEPS,
  OPENING,
  present,
  presenting,
  type SlideState,
} from '../../session/presenting.ts';
import { parsePageRoute } from '../../session/routes.ts';
import { beginStory, stepInStory } from '../../session/story-steps.ts';
import { findStoryView, getOpeningAxis } from '../../model/run/story-view.ts';
import { vary } from '../../session/change-run.ts';

/** A text that replaces the step's caption. */
export interface TextSlide {
  /** The slide's name in a link. */
  readonly id: string;
  readonly title: string;
  readonly text: string;
  /** True for a teacher's text, which has no markup. */
  readonly isPlain?: true;
  /** The course step that the slide announces. */
  readonly href?: string;
}

/** The slide that precedes the steps of the fix. All others follow the overview. */
const FIX = 'fix';

/** Returns the text slide on the screen, or null during the steps. */
export function getTextSlide(run: OpenRun, state: SlideState): TextSlide | null {
  return listTextSlides(run, state).find(({ id }) => id === state.slide) ?? null;
}

/** Drops a slide or an original run that a link names and the lesson lacks, with a notice. */
export function checkSlide(run: OpenRun): void {
  if (current.getState().run !== run) return;
  const { slide, fixes } = presenting.getState();
  const isText = slide !== null && slide !== OPENING.slide;
  const isKnown = (kind: string, id: string, options: readonly { id: string }[]): boolean => {
    const ids = options.map((option) => option.id);
    if (ids.includes(id)) return true;
    const offer = ids.length > 0 ? `The options are ${ids.join(', ')}.` : 'This run has none.';
    current.setState(addNotices([`The link names the unknown ${kind} “${id}”. ${offer}`]));
    return false;
  };
  if (fixes && !isKnown('variant', fixes.variant, run.lesson.variants))
    presenting.setState(AT_STEPS);
  else if (isText && !isKnown('slide', slide, listTextSlides(run, { slide, fixes })))
    presenting.setState({ slide: null });
}

export interface Move {
  /** Label of the button that makes the move. */
  readonly label: string;
  readonly go: () => void;
}

/** Returns the move from the overview or from a text slide. There always is one. */
export function findNextMove(run: OpenRun, state: SlideState): Move {
  if (state.slide === FIX) return { label: 'Next', go: beginSteps };
  if (state.slide === OPENING.slide && getStorySteps(run).length > 0)
    return { label: 'Step through', go: beginSteps };
  const slide = findClosingSlide(run, state, 1);
  if (slide !== null) return { label: 'Continue', go: () => presenting.setState({ slide }) };
  const { variant, seed = run.spec.seed } = findUnseenFix(run, state) ?? {};
  if (variant) {
    const fixed = { ...withoutEdits(run.spec), variant: variant.id, seed };
    return {
      label: 'See the fix',
      go: () => void openSlide(fixed, { slide: FIX, fixes: run.spec }),
    };
  }
  const next = findNextLesson(state.fixes ?? run.spec);
  if (!next) return { label: 'Finish', go: () => present(false) };
  const label = parsePageRoute(next.href)?.place === 'sketch' ? 'Next: a sketch' : 'Next lesson';
  return { label, go: () => location.assign(next.href) };
}

/** Goes forward, unless the previous move is still loading its run. */
export function goForward(run: OpenRun): void {
  if (current.getState().pending) return;
  const state = presenting.getState();
  if (state.slide === null && player.getState().step !== null) stepInStory(1);
  else findNextMove(run, state).go();
}

export function goBack(run: OpenRun): void {
  if (current.getState().pending) return;
  const state = presenting.getState();
  const { slide, fixes } = state;
  if (slide === OPENING.slide) return;
  if (slide === FIX && fixes) void openSlide(fixes, AT_STEPS);
  else if (slide !== null) presenting.setState({ slide: findClosingSlide(run, state, -1) });
  else if (fixes && (player.getState().step === 1 || getStorySteps(run).length === 0))
    presenting.setState({ slide: FIX });
  else stepInStory(-1);
}

/** Returns the id of the next or the previous closing slide, or null if there is none. */
function findClosingSlide(run: OpenRun, state: SlideState, by: -1 | 1): string | null {
  const ids = listClosingSlides(run, state).map(({ id }) => id);
  return ids[ids.findIndex((id) => id === state.slide) + by] ?? null;
}

/** A run that is shown as the fix leads to no further fix, whichever variant it has. */
function findUnseenFix(run: OpenRun, { fixes }: SlideState): ReturnType<typeof findFix> {
  const isRefused = courseRules.getState()?.findRefusal(getVariantSpec(run));
  return fixes || isRefused ? null : findFix(run);
}

function listTextSlides(run: OpenRun, state: SlideState): readonly TextSlide[] {
  const fix = {
    id: FIX,
    title: `The fix: ${run.variant.title}.`,
    text: run.lesson.fix?.text ?? '',
  };
  return [...(state.fixes ? [fix] : []), ...listClosingSlides(run, state)];
}

/** Lists the slides between a run's last step and the next run. */
function listClosingSlides(run: OpenRun, state: SlideState): readonly TextSlide[] {
  const { fixes } = state;
  const { concept, explanation } = run.lesson;
  // The course's step is the run that was fixed. The fix may be another of its steps.
  const step = fixes ?? run.spec;
  const fix = findUnseenFix(run, state);
  const summary =
    concept && explanation && !fixes
      ? [{ id: 'concept', title: `${concept}.`, text: explanation }]
      : [];
  if (fix?.variant) return summary;
  const stops = (listStopsAfter(step) ?? []).filter((stop) => !canPresent(stop));
  return [
    ...summary,
    ...(fix ? [{ id: 'no-fix', title: 'Is there a fix?', text: fix.text }] : []),
    ...stops.map((stop, index) => {
      const title = `${describeNextStop(stop)}.`;
      const isQuestion = parsePageRoute(stop.href)?.place === 'teach';
      const text = isQuestion ? stop.title : '';
      return { id: `course-${index + 1}`, title, text, isPlain: true as const, href: stop.href };
    }),
    ...(findNextLesson(step)
      ? []
      : [{ id: 'end', title: 'The end.', text: 'This was the last lesson.' }]),
  ];
}

function findNextLesson(spec: RunSpec): { readonly href: string } | null {
  const stops = listStopsAfter(spec);
  if (!stops) return findLessonPosition(spec.scenario).next;
  const next = stops.find(canPresent);
  return next ? { href: linkToCourseStep(next.href) } : null;
}

function beginSteps(): void {
  presenting.setState({ slide: null });
  beginStory();
}

/** Opens another run of the lesson, with its whole figure drawn. */
async function openSlide(spec: RunSpec, state: SlideState): Promise<void> {
  let opened: OpenRecording | null = null;
  if (current.getState().comparedSpec) stopComparing();
  await vary(
    () => spec,
    (run, { show }): Player => {
      opened = run;
      const axis = getOpeningAxis(run);
      const view = findStoryView(run, axis);
      return { ...START, show, axis, view, at: getViewEnd(view, run.trace) };
    },
  );
  if (current.getState().run === opened) presenting.setState(state);
}
