/**
 * Diagram settings of a lesson. The lesson names the messages that matter and the values to show on
 * the lanes. Other messages are background traffic until the user asks for everything.
 */
import type { LessonPicture } from '../../sim-core/run/lesson.ts';
import { hasRecipe, type OpenRecording } from './open-run.ts';

/** @param everything true to draw background traffic like any other message */
export function pictureOf(run: OpenRecording, everything: boolean): LessonPicture | null {
  const picture = hasRecipe(run) ? run.lesson.picture : undefined;
  if (!picture) return null;
  if (!everything) return picture;
  const found = whole.get(picture) ?? withoutMessages(picture);
  whole.set(picture, found);
  return found;
}

/** Cached because a new settings object triggers a new layout. */
const whole = new WeakMap<LessonPicture, LessonPicture>();

function withoutMessages({ messages: _, ...others }: LessonPicture): LessonPicture {
  return others;
}
