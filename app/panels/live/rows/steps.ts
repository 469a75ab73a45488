/** The numbered steps of the live timeline. The caption bar shows the same numbers. */
import type { Caption } from '../../../../sim-core/run/live/captions/caption.ts';
import type { LiveView } from '../../../../sim-core/run/live/view.ts';
import { findInWindow } from '../../../session/live/open-view.ts';

export interface LiveStep {
  readonly caption: Caption;
  /** From 1 in each episode. */
  readonly number: number;
  /** An index in the episode's window. */
  readonly event: number;
  readonly label: string;
}

export function listLiveSteps({ narration, episode }: LiveView): LiveStep[] {
  const marked = narration.history.flatMap((caption) => {
    const { mark } = caption;
    const event = mark ? findInWindow(episode, mark.event) : null;
    if (!mark || event === null || (episode.trace.at[event] ?? 0) < episode.from) return [];
    return { caption, event, label: mark.label };
  });
  return marked.map((step, index) => ({ ...step, number: index + 1 }));
}

/** Returns null for a caption that has no disc in the timeline. */
export function findStepNumber(view: LiveView, { id }: Caption): number | null {
  return listLiveSteps(view).find(({ caption }) => caption.id === id)?.number ?? null;
}
