/** Turns a pack into the open course, whose steps lead to each other. */
import type { ParsedLink } from '../../../sim-core/spec/link.ts';
import { startsWithQuestion } from '../../../sim-core/spec/link-fields.ts';
import { PROTOCOL_ID } from '../../../sim-core/spec/protocol-link.ts';
import { fullName, isView, listNumberedSteps } from '../../../sim-core/teaching/pack.ts';
import { writeChallengeLink, type Pack, type Step } from '../../../sim-core/teaching/pack.ts';
import { listSketchLinks } from '../../../sim-core/teaching/sketch-step.ts';
import { getStepId, isBuiltInStep } from '../../../sim-core/teaching/step-id.ts';
import { StoredValue } from '../../ui/page/storage.ts';
import { asksFirst } from '../course-answers.ts';
import { course, isCourseAssumed, listRunStops, setOpenCourse } from '../course.ts';
import type { Course, CourseStop } from '../course.ts';
import { findPack, packs } from './packs.ts';
import { getStepTarget } from './targets.ts';
import { isLecturersCopy } from './withholding.ts';

/** The ids of the courses that the user has entered and not left, the latest first. */
const entered = new StoredValue<readonly string[]>({
  key: 'lightcone.entered',
  empty: () => [],
  parse: (text) => text.split('\n').filter(Boolean),
  serialise: (ids) => ids.join('\n'),
});

course.subscribe(({ open }, before) => {
  if (!open) entered.update((ids) => ids.filter((id) => id !== before.open?.id));
});

export function enterCourse(pack: Pack): void {
  entered.update((ids) => [...new Set([pack.id, ...ids])]);
  setOpenCourse(toCourse(pack));
}

export function enterStoredCourse(id: string): void {
  const pack = findPack(id, packs.getState().opened);
  if (pack) enterCourse(pack);
}

/**
 * A step's link names no course, so a new tab starts in the course that was used last. If only
 * another of the user's courses asks the link's question, as after a bookmark, the tab enters that.
 */
export function resumeCourse(link: ParsedLink): void {
  const { open } = course.getState();
  if (!open || !isCourseAssumed() || listLinkStops(link, open).length > 0) return;
  const isAsked = (stop: CourseStop): boolean =>
    link.view.challenge !== undefined || (startsWithQuestion(link) && asksFirst(stop));
  const { opened } = packs.getState();
  const own = entered.getState().flatMap((id) => findPack(id, opened) ?? []);
  const pack = own.find((one) => listLinkStops(link, toCourse(one)).some(isAsked));
  if (pack) enterCourse(pack);
}

function listLinkStops(
  { spec, view: { challenge } }: ParsedLink,
  of: Course,
): readonly CourseStop[] {
  if (challenge === undefined) return listRunStops(spec, of);
  return of.stops.filter(({ href }) => href === writeChallengeLink({ challenge }));
}

function toCourse(pack: Pack): Course {
  const stops = pack.steps.flatMap((step) => toStop(pack, step) ?? []);
  const { id, title } = pack;
  return { id, title, stops, ...(isLecturersCopy(pack) && { isLecturers: true }) };
}

/** Returns null for a heading, and for a step that this version cannot open. */
function toStop(pack: Pack, step: Step): CourseStop | null {
  const plain = { lesson: null, hide: [], ...(isBuiltInStep(step) && { id: getStepId(step) }) };
  if ('question' in step) {
    const number = listNumberedSteps(pack).indexOf(step) + 1;
    return { ...plain, title: step.ask, href: `#/teach?course=${pack.id}&step=${number}` };
  }
  const target = getStepTarget(step, pack.id);
  if (!target?.href) return null;
  const stop = { ...plain, title: target.title, href: target.href, text: step.text ?? '' };
  if ('assignment' in step) return { ...stop, kind: 'assignment', name: fullName(pack, step) };
  if ('sketch' in step) {
    const sketches = listSketchLinks(pack, step);
    return { ...stop, kind: 'sketch', name: fullName(pack, step), sketches };
  }
  const run = { ...stop, ...(isView(step) && { kind: 'view' as const }) };
  if ('protocol' in step) return { ...run, lesson: PROTOCOL_ID, name: fullName(pack, step) };
  return 'lesson' in step ? { ...run, lesson: step.lesson, hide: step.hide ?? [] } : stop;
}
