/**
 * Diagram settings of a lesson. The lesson names the messages that matter and the values to show on
 * the lanes. Other messages are background traffic until the user turns on "Show all".
 */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import { getWindow } from '../axis/window.ts';
import { hasSpec, type OpenRecording } from './open-run.ts';

/** @param everything true to draw background traffic like any other message */
export function getDiagramSettings(run: OpenRecording, everything: boolean): DiagramOptions | null {
  const settings = hasSpec(run) ? run.lesson.picture : getWindow(run.trace)?.picture;
  if (!settings) return null;
  if (!everything) return settings;
  const result = unfiltered.get(settings) ?? withoutMessages(settings);
  unfiltered.set(settings, result);
  return result;
}

/** Cached because a new settings object triggers a new layout. */
const unfiltered = new WeakMap<DiagramOptions, DiagramOptions>();

function withoutMessages({ messages: _, ...others }: DiagramOptions): DiagramOptions {
  return others;
}
