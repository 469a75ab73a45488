/** Turns a pack into the open course, whose steps lead to each other. */
import { PROTOCOL_ID } from '../../../sim-core/spec/protocol-link.ts';
import { fullName, isView, listNumberedSteps } from '../../../sim-core/teaching/pack.ts';
import type { Pack, Step } from '../../../sim-core/teaching/pack.ts';
import { listSketchLinks } from '../../../sim-core/teaching/sketch-step.ts';
import { getStepId, isBuiltInStep } from '../../../sim-core/teaching/step-id.ts';
import { setOpenCourse, type CourseStop } from '../course.ts';
import { findPack, packs } from './packs.ts';
import { getStepTarget } from './targets.ts';
import { isLecturersCopy } from './withholding.ts';

export function enterCourse(pack: Pack): void {
  const stops = pack.steps.flatMap((step) => toStop(pack, step) ?? []);
  const { id, title } = pack;
  setOpenCourse({ id, title, stops, ...(isLecturersCopy(pack) && { isLecturers: true }) });
}

export function enterStoredCourse(id: string): void {
  const pack = findPack(id, packs.getState().opened);
  if (pack) enterCourse(pack);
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
