/**
 * Active course. Tracks a lesson's position in the course and the step after it. The course is
 * stored on this device for the next visit.
 */
import { CARDS } from '../../scenarios/cards.ts';
import { decodeLink } from '../../sim-core/spec/decode-link.ts';
import type { PartialSpec, RunSpec } from '../../sim-core/spec/spec.ts';
import type { HiddenSection } from '../../sim-core/teaching/pack.ts';
import { listNearestSteps, type StepRun } from '../../sim-core/teaching/match-step.ts';
import { StoredValue } from '../ui/page/storage.ts';
import { createTabValue } from '../ui/page/tab-storage.ts';
import { hasSpec } from '../model/run/open-run.ts';
import { current } from './current.ts';
import { createStore, onReset } from '../ui/page/state.ts';

/** A course step that has a link. */
export interface CourseStop {
  readonly title: string;
  readonly href: string;
  /** The lesson id, or null if the step is not a run. */
  readonly lesson: string | null;
  readonly hide: readonly HiddenSection[];
  /** The teacher's note on the step. */
  readonly text?: string;
  /** A `view` is a run that opens without a question. */
  readonly kind?: 'view' | 'assignment' | 'sketch';
  /** The name by which answers refer to an assignment, a sketch or the course's own lesson. */
  readonly name?: string;
  /** The id by which answers refer to a built-in lesson or a challenge. */
  readonly id?: string;
  /** The link of each sketch of the step. */
  readonly sketches?: readonly string[];
}

export interface Course {
  readonly id: string;
  readonly title: string;
  readonly stops: readonly CourseStop[];
  /** True for the lecturer's own copy, which withholds no answer. */
  readonly isLecturers?: boolean;
}

/** The course that was used last, in any tab. A new tab starts in it. */
const lastCourse = new StoredValue<Course | null>({
  key: 'lightcone.course',
  empty: () => null,
  parse: parseCourse,
  serialise: (open) => JSON.stringify(open),
  merge: (base, mine, theirs) => mine ?? (theirs?.id === base?.id ? null : theirs),
});

/** Two tabs can be in different courses, and each stays in its own across a reload. */
const tabCourse = createTabValue('lightcone.tab-course');

/** This tab's course, or null if the user is not in one. */
export const course = createStore<{ readonly open: Course | null }>(() => ({
  open: readTabCourse(),
}));

/** The link that was followed last. It tells apart steps that show the same run. */
let followed = '';
onReset(() => (followed = ''));

export function noteFollowedLink(hash: string): void {
  followed = hash;
}

// A tab follows the changes to its own course. Without a course, it joins the one that is entered.
lastCourse.subscribe((last, before) => {
  const { open } = course.getState();
  if (!open || (last ?? before)?.id === open.id) showCourse(last);
  else showCourse(open);
});

export function setOpenCourse(open: Course): void {
  lastCourse.update(() => open);
  showCourse(open);
}

/** Makes this tab's course the one in which a new tab starts, because a step's link names none. */
export function shareCourse(): void {
  const { open } = course.getState();
  if (open && lastCourse.getState()?.id !== open.id) lastCourse.update(() => open);
  if (isCourseAssumed()) showCourse(open);
}

/** True in a new tab, until the user does anything in the course with which it has started. */
export function isCourseAssumed(): boolean {
  return course.getState().open !== null && tabCourse.get() === null;
}

/**
 * Leaves a course, by default this tab's. If another tab has entered a different course, that
 * course stays stored.
 */
export function leaveCourse(id = course.getState().open?.id): void {
  lastCourse.update((last) => (last?.id === id ? null : last));
  if (course.getState().open?.id === id) showCourse(null);
}

function showCourse(open: Course | null): void {
  tabCourse.set(open && JSON.stringify(open));
  if (open !== course.getState().open) course.setState({ open });
}

/** The shared copy of the same course may be newer. */
function readTabCourse(): Course | null {
  const own = parseCourse(tabCourse.get() ?? 'null');
  const last = lastCourse.getState();
  return own && own.id !== last?.id ? own : last;
}

interface NextStop extends Pick<CourseStop, 'title' | 'href'> {
  readonly kind?: NonNullable<CourseStop['kind']> | 'end';
}

export interface CoursePosition {
  /** Position among the steps that the course's page counts, from 1. */
  readonly number: number;
  readonly of: number;
  /** Null at the end. */
  readonly next: NextStop | null;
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
  return stop ? locateStop(stop, stops) : null;
}

export function locateStop(stop: CourseStop, stops: readonly CourseStop[]): CoursePosition {
  // Skip steps with the same link, which would not navigate.
  const next = stops.slice(stops.indexOf(stop)).find(({ href }) => href !== stop.href);
  return {
    number: stops.indexOf(stop) + 1,
    of: stops.length,
    next: next ?? null,
    text: stop.text ?? '',
  };
}

/** True if the open course hides a run's verdicts. */
export function hidesVerdicts(spec: RunSpec): boolean {
  return findRunStop(spec)?.hide.includes('verdicts') ?? false;
}

export function findRunStop(spec: PartialSpec): CourseStop | undefined {
  return findStop(spec.scenario, course.getState().open?.stops ?? [], spec);
}

/** Lists a course's steps that have a run's lesson or its code. */
export function listRunStops(
  { scenario, code }: PartialSpec,
  open = course.getState().open,
): readonly CourseStop[] {
  return (open?.stops ?? []).filter((stop) => isAbout(stop, scenario, code));
}

/**
 * Finds the step for a run. A course may repeat a lesson with another variant, seed, parameters or
 * view.
 */
function findStop(
  lesson: string,
  stops: readonly CourseStop[],
  run: PartialSpec | null,
): CourseStop | undefined {
  const candidates = stops.filter((stop) => isAbout(stop, lesson, run?.code));
  const card = CARDS.find(({ id }) => id === lesson);
  if (candidates.length < 2 || !run || !card) return pickFollowed(candidates);
  const identity = { variant: '', seed: card.seed, ...run };
  return pickFollowed(listNearestSteps(candidates, parseStopRun, identity, card));
}

/** Picks the first of the steps whose link is most like the one that was followed. */
export function pickFollowed(stops: readonly CourseStop[]): CourseStop | undefined {
  const split = (href: string): string[] => href.split(/[?&]/);
  const fields = new Set(split(followed));
  const scores = stops.map(({ href }) => {
    return split(href).reduce((sum, field) => sum + (fields.has(field) ? 1 : -1), 0);
  });
  return stops[scores.indexOf(Math.max(...scores))];
}

function isAbout(stop: CourseStop, lesson: string, code: string | undefined): boolean {
  return stop.lesson === lesson && (code === undefined || hasCode(stop, code));
}

/** A run belongs to its step under the old rules and under today's. */
function hasCode({ href }: CourseStop, code: string): boolean {
  return href.replace(/\bcode=\d+/, 'code=').includes(code.replace(/^\d*/, 'code='));
}

/** The link was written from a validated course. */
export function parseStopRun({ href }: CourseStop): StepRun {
  const link = decodeLink(href);
  return link.ok ? link.value.spec : {};
}

function parseCourse(text: string): Course | null | undefined {
  const parsed = JSON.parse(text) as Partial<Course> | null;
  if (parsed === null) return null;
  const { id, title, stops, isLecturers } = parsed;
  if (typeof id !== 'string' || typeof title !== 'string') return undefined;
  if (!Array.isArray(stops) || !stops.every(isStop)) return undefined;
  return { id, title, stops, ...(isLecturers === true && { isLecturers }) };
}

function isStop(one: unknown): one is CourseStop {
  if (typeof one !== 'object' || one === null) return false;
  const { title, href, hide, sketches = [] } = one as Partial<CourseStop>;
  // Only links within this page are allowed.
  const isInternal = (link: unknown) => typeof link === 'string' && link.startsWith('#/');
  const hasLinks = Array.isArray(sketches) && [href, ...sketches].every(isInternal);
  return typeof title === 'string' && hasLinks && Array.isArray(hide);
}
