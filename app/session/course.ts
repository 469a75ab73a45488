/**
 * Active course. Tracks a lesson's position in the course and the step after it. The course is
 * stored on this device for the next visit.
 */
import { CARDS } from '../../scenarios/cards.ts';
import type { LocatedBeat, RunPayload } from '../../sim-core/run/display-run.ts';
import { decodeLink } from '../../sim-core/spec/decode-link.ts';
import { startsWithQuestion } from '../../sim-core/spec/link.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { HiddenSection, Pack, Step } from '../../sim-core/teaching/pack.ts';
import { writeChallengeLink, writeStepLink } from '../../sim-core/teaching/pack.ts';
import type { StudentAnswer } from '../../sim-core/teaching/answer.ts';
import { matchesStep, findNearestStep } from '../../sim-core/teaching/match-step.ts';
import type { StepRun, RunIdentity } from '../../sim-core/teaching/match-step.ts';
import { StoredValue } from '../ui/page/storage.ts';
import { hasSpec } from '../model/run/open-run.ts';
import { current } from './current.ts';
import { createStore, onReset } from '../ui/page/state.ts';

/** A course step that has a link. */
interface CourseStop {
  readonly title: string;
  readonly href: string;
  /** The lesson id, or null if the step is not a lesson. */
  readonly lesson: string | null;
  readonly hide: readonly HiddenSection[];
  /** The teacher's note on the step. */
  readonly text?: string;
}

export interface Course {
  readonly id: string;
  readonly title: string;
  readonly stops: readonly CourseStop[];
}

/** The course that was entered last, in any tab. A new tab starts in it. */
const lastCourse = new StoredValue<Course | null>({
  key: 'lightcone.course',
  empty: () => null,
  parse: parseCourse,
  serialise: (open) => JSON.stringify(open),
  merge: (base, mine, theirs) => mine ?? (theirs?.id === base?.id ? null : theirs),
});

/** This tab's course, or null if the user is not in one. */
export const course = createStore<{ readonly open: Course | null }>(() => ({
  open: lastCourse.getState(),
}));

/** The id of the course that the user entered in this tab. Two tabs can be in different courses. */
let enteredId: string | null = null;
onReset(() => (enteredId = null));

lastCourse.subscribe((last, before) => {
  if ((last ?? before)?.id === enteredId) enteredId = last?.id ?? null;
  else if (enteredId !== null) return;
  course.setState({ open: last });
});

/** @param available the steps that this version can open */
export function enterCourse(pack: Pack, available: readonly Step[] = pack.steps): void {
  const { id, title, steps } = pack;
  const stops = steps.flatMap((step, index) => {
    return available.includes(step) ? (toStop(step, courseStepLink(id, index)) ?? []) : [];
  });
  const open = { id, title, stops };
  lastCourse.update(() => open);
  enteredId = id;
  course.setState({ open });
}

/**
 * Leaves a course, by default this tab's. If another tab has entered a different course, that
 * course stays stored.
 */
export function leaveCourse(id = course.getState().open?.id): void {
  lastCourse.update((last) => (last?.id === id ? null : last));
  if (course.getState().open?.id !== id) return;
  enteredId = null;
  course.setState({ open: null });
}

export interface CoursePosition {
  /** Position among the steps that the course's page counts, from 1. */
  readonly number: number;
  readonly of: number;
  /** Null at the end. */
  readonly next: Pick<CourseStop, 'title' | 'href'> | null;
  /** The teacher's note on the lesson, or ''. */
  readonly text: string;
}

/** Returns null for a lesson that is not in the open course. */
export function findCoursePosition(lesson: string): CoursePosition | null {
  const stops = course.getState().open?.stops ?? [];
  const { run: shown, asking } = current.getState();
  // If the lesson occurs several times, use the step that matches the question or the open run.
  const run = asking?.whole ?? shown;
  const stop = findStop(lesson, stops, run && hasSpec(run) ? run.spec : null);
  if (!stop) return null;
  // Skip steps with the same link, which would not navigate.
  const next = stops.slice(stops.indexOf(stop)).find(({ href }) => href !== stop.href);
  return {
    number: stops.indexOf(stop) + 1,
    of: stops.length,
    next: next ? { title: next.title, href: next.href } : null,
    text: stop.text ?? '',
  };
}

/**
 * Lists the open course's steps after a run's step, up to and including the next lesson. Returns
 * null for a lesson that is not in the course.
 */
export function listStopsAfter(spec: RunSpec): readonly CourseStop[] | null {
  const stops = course.getState().open?.stops ?? [];
  const stop = findStop(spec.scenario, stops, spec);
  if (!stop) return null;
  const later = stops.slice(stops.indexOf(stop)).filter(({ href }) => href !== stop.href);
  const nextLesson = later.findIndex(({ lesson }) => lesson !== null);
  return nextLesson < 0 ? later : later.slice(0, nextLesson + 1);
}

/** True if the open course hides a run's verdicts. */
export function hidesVerdicts(spec: RunSpec): boolean {
  const stops = course.getState().open?.stops ?? [];
  return findStop(spec.scenario, stops, spec)?.hide.includes('verdicts') ?? false;
}

/**
 * Handles a run that matches none of the open course's steps for its lesson. Returns the link of
 * such a step that is still unanswered, or null.
 */
export function findMissedStep(spec: RunSpec, answers: readonly StudentAnswer[]): string | null {
  const card = CARDS.find(({ id }) => id === spec.scenario);
  const stops = course.getState().open?.stops.filter(({ lesson }) => lesson === card?.id) ?? [];
  if (!card || stops.some((stop) => matchesStep(spec, parseStopRun(stop), card))) return null;
  const lessonAnswers = answers.flatMap((one) =>
    'lesson' in one && one.lesson === card.id ? [one] : [],
  );
  const missed = stops.find((stop) => {
    const link = decodeLink(stop.href);
    if (!link.ok || !startsWithQuestion(link.value)) return false;
    return !lessonAnswers.some((answer) => matchesStep(answer, link.value.spec, card));
  });
  return missed?.href ?? null;
}

/**
 * Removes the parts of a run that the open course hides. Removing the claims also hides the
 * verdicts and safe variants everywhere on the page.
 */
export function applyCourseHiding(shown: RunPayload): RunPayload {
  const { lesson, spec } = shown;
  const stops = course.getState().open?.stops ?? [];
  const hide = findStop(lesson.id, stops, spec)?.hide ?? [];
  if (hide.length === 0) return shown;
  // The challenge, follow-up question, outcome table and fix would reveal outcomes and claims.
  const question = shown.question && { ...shown.question, next: null };
  const { outcomes: _table, fix: _fix, ...plain } = lesson;
  const base = { ...shown, question, lesson: { ...plain, challenge: '' } };
  const { footnote: _, explanation: _explanation, ...words } = base.lesson;
  const variants = lesson.variants.map(({ otherwise: __, ...variant }) => variant);
  const withTextHidden = hide.includes('text')
    ? { ...base, beats: HIDDEN_TEXT.beats, lesson: { ...words, ...HIDDEN_TEXT.lesson, variants } }
    : base;
  if (!hide.includes('verdicts')) return withTextHidden;
  const unclaimed = variants.map(({ kind: _kind, ...variant }) => ({ ...variant, expect: {} }));
  return {
    ...withTextHidden,
    beats: withTextHidden.beats.filter((beat: LocatedBeat) => {
      return !beat.isAboutClaim || beat.authored !== undefined;
    }),
    verdicts: [],
    solved: false,
    lesson: { ...withTextHidden.lesson, claims: [], variants: unclaimed },
  };
}

/** Placeholders for a lesson's hidden explanations. */
const HIDDEN_TEXT = {
  beats: [
    { text: 'This course hides the story. Work it out yourself.', event: 0, showsRace: true },
  ],
  lesson: {
    text: ['This course leaves the explanation to you and your teacher.'],
    advice: 'Write down your own advice first.',
    isOurAdvice: true,
  },
} as const;

/** Returns the link of a step that is not a run: `#/teach?course=databases&step=4`. */
function courseStepLink(id: string, index: number): string {
  return `#/teach?course=${id}&step=${index + 1}`;
}

/**
 * Finds the step for a run. A course may repeat a lesson with another variant, seed or parameters.
 */
function findStop(
  lesson: string,
  stops: readonly CourseStop[],
  run: RunIdentity | null,
): CourseStop | undefined {
  const candidates = stops.filter((stop) => stop.lesson === lesson);
  const card = CARDS.find(({ id }) => id === lesson);
  if (candidates.length < 2 || !run || !card) return candidates[0];
  return candidates[findNearestStep(candidates.map(parseStopRun), run, card)];
}

/** `toStop` wrote the link from a validated course. */
function parseStopRun({ href }: CourseStop): StepRun {
  const link = decodeLink(href);
  return link.ok ? link.value.spec : {};
}

/** Returns null for a heading, and for a lesson that does not exist yet. */
function toStop(step: Step, href: string): CourseStop | null {
  const plain = { href, lesson: null, hide: [] };
  if ('question' in step) return { ...plain, title: step.ask };
  if ('challenge' in step)
    return { ...plain, title: 'A challenge', href: writeChallengeLink(step) };
  if (!('lesson' in step)) return null;
  const card = CARDS.find(({ id }) => id === step.lesson);
  if (!card) return null;
  const { hide = [], text = '' } = step;
  return { title: card.title, href: writeStepLink(step), lesson: card.id, hide, text };
}

function parseCourse(text: string): Course | null | undefined {
  const parsed = JSON.parse(text) as Partial<Course> | null;
  if (parsed === null) return null;
  const { id, title, stops } = parsed;
  if (typeof id !== 'string' || typeof title !== 'string') return undefined;
  return Array.isArray(stops) && stops.every(isStop) ? { id, title, stops } : undefined;
}

function isStop(one: unknown): one is CourseStop {
  if (typeof one !== 'object' || one === null) return false;
  const { title, href, hide } = one as Partial<CourseStop>;
  // Only links within this page are allowed.
  const isInternal = typeof href === 'string' && href.startsWith('#/');
  return typeof title === 'string' && isInternal && Array.isArray(hide);
}
