/** Turns a pack into the open course, whose steps lead to each other. */
import { PROTOCOL_ID } from '../../../sim-core/spec/protocol-code.ts';
import { fullName, isView, type Pack, type Step } from '../../../sim-core/teaching/pack.ts';
import { setOpenCourse, type CourseStop } from '../course.ts';
import { getStepTarget } from './targets.ts';

export function enterCourse(pack: Pack): void {
  const stops = pack.steps.flatMap((step, index) => toStop(pack, step, index) ?? []);
  setOpenCourse({ id: pack.id, title: pack.title, stops });
}

/** Returns null for a heading, and for a step that this version cannot open. */
function toStop(pack: Pack, step: Step, index: number): CourseStop | null {
  const plain = { lesson: null, hide: [] };
  if ('question' in step) {
    return { ...plain, title: step.ask, href: `#/teach?course=${pack.id}&step=${index + 1}` };
  }
  const target = getStepTarget(step, pack.id);
  if (!target?.href) return null;
  const stop = { ...plain, title: target.title, href: target.href, text: step.text ?? '' };
  if ('assignment' in step) return { ...stop, kind: 'assignment', name: fullName(pack, step) };
  const run = { ...stop, ...(isView(step) && { kind: 'view' as const }) };
  if ('protocol' in step) return { ...run, lesson: PROTOCOL_ID, name: fullName(pack, step) };
  return 'lesson' in step ? { ...run, lesson: step.lesson, hide: step.hide ?? [] } : stop;
}
