/** Diagram settings of a lesson or a live system, such as the values to show on the lanes. */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import { getWindow } from '../axis/window.ts';
import { hasSpec, type OpenRecording } from './open-run.ts';

export function getDiagramSettings(run: OpenRecording): DiagramOptions | null {
  return (hasSpec(run) ? run.lesson.picture : getWindow(run.trace)?.picture) ?? null;
}

/** False for a role that is written with handlers, and for a recording's node. */
export function hasStatechart(run: OpenRecording, lane: number): boolean {
  const { nodes, guide } = run.trace.data;
  const node = nodes[lane];
  if (!node || run.recorded) return false;
  if (!guide?.words?.isLiteral) return true;
  const { holds = [] } = getDiagramSettings(run) ?? {};
  return holds.some(({ part, path }) => path.length === 0 && node.parts.includes(part));
}
