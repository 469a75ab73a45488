/** The numbered steps of the live timeline. The caption bar shows the same numbers. */
import type { Caption } from '../../../../sim-core/run/live/captions/caption.ts';
import type { LiveView } from '../../../../sim-core/run/live/view.ts';

/** Returns null for a caption that has no disc in the timeline. */
export function findStepNumber(view: LiveView, caption: Caption): number | null {
  const marked = view.narration.history.filter(({ mark }) => mark);
  return marked.findIndex(({ id }) => id === caption.id) + 1 || null;
}
