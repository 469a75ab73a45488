/** Reading lists of a course, derived from its lessons. */
import { READINGS } from '../../../scenarios/readings.ts';
import type { Reading } from '../../../sim-core/lesson/lesson.ts';
import type { Step } from '../../../sim-core/teaching/pack.ts';

/**
 * Lists the readings of the lessons between a heading and the next one, each once. A step that
 * hides its lesson's text contributes none.
 */
export function listReadings(steps: readonly Step[], heading: Step): readonly Reading[] {
  const later = steps.slice(steps.indexOf(heading) + 1);
  const end = later.findIndex((step) => 'heading' in step);
  const readings = (end < 0 ? later : later.slice(0, end)).flatMap((step) => {
    if (!('lesson' in step) || step.hide?.includes('text')) return [];
    return READINGS.filter(({ lesson }) => lesson === step.lesson);
  });
  return readings.filter(
    ({ url }, index) => readings.findIndex((one) => one.url === url) === index,
  );
}
