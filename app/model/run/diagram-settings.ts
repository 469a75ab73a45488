/** Diagram settings of a lesson or a live system, such as the values to show on the lanes. */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import { getWindow } from '../axis/window.ts';
import { hasSpec, type OpenRecording } from './open-run.ts';

export function getDiagramSettings(run: OpenRecording): DiagramOptions | null {
  return (hasSpec(run) ? run.lesson.picture : getWindow(run.trace)?.picture) ?? null;
}
