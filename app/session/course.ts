/**
 * Active course. Tracks a lesson's position in the course and the step after it. The course is
 * stored on this device for the next visit.
 */
import { createStore } from 'zustand/vanilla';
import { CARDS } from '../../scenarios/cards.ts';
import { asksFirst, parseLink } from '../../sim-core/run/link.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import type { Hidden, Pack, Step } from '../../sim-core/teaching/pack.ts';
import { linkOfChallenge, linkOfStep } from '../../sim-core/teaching/pack.ts';
import type { GivenAnswer } from '../../sim-core/teaching/answer.ts';
import { isOfStep, nearestStep } from '../../sim-core/teaching/step-meant.ts';
import type { StatedRun, WhichRun } from '../../sim-core/teaching/step-meant.ts';
import { StoredValue } from '../page/storage.ts';
import { hasRecipe } from '../run/open-run.ts';
import type { ShownRun } from '../worker/messages.ts';
import { current } from './current.ts';

/** A course step that has a link. */
interface Stop {
  readonly title: string;
  readonly href: string;
  /** The lesson id, or null if the step is not a lesson. */
  readonly lesson: string | null;
  readonly hide: readonly Hidden[];
  /** The teacher's note on the step. */
  readonly text?: string;
}

export interface Course {
  readonly id: string;
  readonly title: string;
  readonly stops: readonly Stop[];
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

/** The id of the course that this tab entered itself. Two tabs can be in different courses. */
let enteredId: string | null = null;

lastCourse.subscribe((last, before) => {
  if ((last ?? before)?.id === enteredId) enteredId = last?.id ?? null;
  else if (enteredId !== null) return;
  course.setState({ open: last });
});

export function enterCourse(pack: Pack): void {
  const { id, title, steps } = pack;
  const stops = steps.flatMap((step, place) => stopOf(step, placeInCourse(id, place)) ?? []);
  const open = { id, title, stops };
  lastCourse.update(() => open);
  enteredId = id;
  course.setState({ open });
}

/** Leaves a course, by default this tab's. Another course that another tab entered stays stored. */
export function leaveCourse(id = course.getState().open?.id): void {
  lastCourse.update((last) => (last?.id === id ? null : last));
  if (course.getState().open?.id !== id) return;
  enteredId = null;
  course.setState({ open: null });
}

export interface InCourse {
  /** Position among the course's lessons, from 1. */
  readonly number: number;
  readonly of: number;
  /** Null at the end. */
  readonly next: Pick<Stop, 'title' | 'href'> | null;
  /** The teacher's note on the lesson, or ''. */
  readonly text: string;
}

/** Returns null for a lesson that is not in the open course. */
export function stepAfter(lesson: string): InCourse | null {
  const stops = course.getState().open?.stops ?? [];
  const { run } = current.getState();
  // If the lesson occurs several times, use the step that matches the open run.
  const stop = stopFor(lesson, stops, run && hasRecipe(run) ? run.spec : null);
  if (!stop) return null;
  const lessons = stops.filter((one) => one.lesson !== null);
  // Skip steps with the same link, which would not navigate.
  const next = stops.slice(stops.indexOf(stop)).find(({ href }) => href !== stop.href);
  return {
    number: lessons.indexOf(stop) + 1,
    of: lessons.length,
    next: next ? { title: next.title, href: next.href } : null,
    text: stop.text ?? '',
  };
}

/** True if the open course hides a run's verdicts. */
export function hidesVerdicts(spec: RunSpec): boolean {
  const stops = course.getState().open?.stops ?? [];
  return stopFor(spec.scenario, stops, spec)?.hide.includes('verdicts') ?? false;
}

/**
 * Returns the link of the open course's unanswered step for this lesson, if an answer about this
 * run would count for no step.
 */
export function findMissedStep(spec: RunSpec, answers: readonly GivenAnswer[]): string | null {
  const card = CARDS.find(({ id }) => id === spec.scenario);
  const stops = course.getState().open?.stops.filter(({ lesson }) => lesson === card?.id) ?? [];
  if (!card || stops.some((stop) => isOfStep(spec, statedRunOf(stop), card))) return null;
  const given = answers.flatMap((one) => ('lesson' in one && one.lesson === card.id ? [one] : []));
  const missed = stops.find((stop) => {
    const link = parseLink(stop.href);
    if (!link.ok || !asksFirst(link.value)) return false;
    return !given.some((answer) => isOfStep(answer, link.value.spec, card));
  });
  return missed?.href ?? null;
}

/**
 * Removes the parts of a run that the open course hides. Removing the claims also hides the
 * verdicts and safe variants everywhere on the page.
 */
export function asInCourse(shown: ShownRun): ShownRun {
  const { lesson, spec } = shown;
  const stops = course.getState().open?.stops ?? [];
  const hide = stopFor(lesson.id, stops, spec)?.hide ?? [];
  if (hide.length === 0) return shown;
  // The challenge, the follow-up question and the outcome table would reveal outcomes and claims.
  const question = shown.question && { ...shown.question, next: null };
  const { outcomes: _table, ...plain } = lesson;
  const once = { ...shown, question, lesson: { ...plain, challenge: '' } };
  const { footnote: _, ...words } = once.lesson;
  const variants = lesson.variants.map(({ otherwise: __, ...variant }) => variant);
  const silent = hide.includes('text')
    ? { ...once, beats: UNTOLD.beats, lesson: { ...words, ...UNTOLD.lesson, variants } }
    : once;
  if (!hide.includes('verdicts')) return silent;
  const unclaimed = variants.map((variant) => ({ ...variant, expect: {} }));
  return {
    ...silent,
    verdicts: [],
    solved: false,
    lesson: { ...silent.lesson, claims: [], variants: unclaimed },
  };
}

/** Placeholders for a lesson's hidden explanations. */
const UNTOLD = {
  beats: [{ text: 'This course hides the story. Work it out yourself.', event: 0 }],
  lesson: {
    text: ['This course leaves the explanation to you and your teacher.'],
    advice: 'Write down your own advice first.',
    isOurAdvice: true,
  },
} as const;

/** Returns the link of a step that is not a run: `#/teach?course=databases&step=4`. */
function placeInCourse(id: string, place: number): string {
  return `#/teach?course=${id}&step=${place + 1}`;
}

/**
 * Finds the step for a run. A course may repeat a lesson with another variant, seed or parameters.
 */
function stopFor(lesson: string, stops: readonly Stop[], run: WhichRun | null): Stop | undefined {
  const its = stops.filter((stop) => stop.lesson === lesson);
  const card = CARDS.find(({ id }) => id === lesson);
  if (its.length < 2 || !run || !card) return its[0];
  return its[nearestStep(its.map(statedRunOf), run, card)];
}

function statedRunOf({ href }: Stop): StatedRun {
  const link = parseLink(href);
  return link.ok ? link.value.spec : {};
}

/** Returns null for a heading, and for a lesson that does not exist yet. */
function stopOf(step: Step, href: string): Stop | null {
  const plain = { href, lesson: null, hide: [] };
  if ('question' in step) return { ...plain, title: step.ask };
  if ('challenge' in step) return { ...plain, title: 'A challenge', href: linkOfChallenge(step) };
  if (!('lesson' in step)) return null;
  const card = CARDS.find(({ id }) => id === step.lesson);
  if (!card) return null;
  const { hide = [], text = '' } = step;
  return { title: card.title, href: linkOfStep(step), lesson: card.id, hide, text };
}

function parseCourse(text: string): Course | null | undefined {
  const found = JSON.parse(text) as Partial<Course> | null;
  if (found === null) return null;
  const { id, title, stops } = found;
  if (typeof id !== 'string' || typeof title !== 'string') return undefined;
  return Array.isArray(stops) && stops.every(isStop) ? { id, title, stops } : undefined;
}

function isStop(one: unknown): one is Stop {
  if (typeof one !== 'object' || one === null) return false;
  const { title, href, hide } = one as Partial<Stop>;
  // Only links within this page are allowed.
  const leadsHere = typeof href === 'string' && href.startsWith('#/');
  return typeof title === 'string' && leadsHere && Array.isArray(hide);
}
