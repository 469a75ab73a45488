/** Hook that scrolls the story to the step at the playhead, unless the user has scrolled away. */
import { useEffect, useRef, type RefObject } from 'react';
import type { LocatedBeat } from '../../../sim-core/run/display/display-run.ts';
import { player, type Player } from '../../session/player.ts';
import type { OpenRun } from '../../model/run/open-run.ts';

/** @returns the `ref` for the list of steps */
export function useScrollToStep(
  run: OpenRun,
  now: LocatedBeat | undefined,
): RefObject<HTMLOListElement | null> {
  const steps = useRef<HTMLOListElement>(null);
  const last = useRef<ScrollState>(INITIAL);
  useEffect(() => {
    const step = steps.current?.querySelector('[aria-current]') ?? null;
    const panel = steps.current?.closest(PANEL);
    if (!panel) return;
    const isOther = last.current.lesson !== run.lesson.id;
    if (isOther) panel.scrollTop = 0;
    const { step: before, top } = isOther ? INITIAL : last.current;
    const isFollowed = panel.scrollTop === top || (before !== null && isVisible(panel, before));
    if (step && isFollowed && !isOverview(player.getState(), run)) {
      scrollToStep(panel, step);
    }
    last.current = { lesson: run.lesson.id, step, top: panel.scrollTop };
  }, [run, now]);
  return steps;
}

/** Scroll position when the playhead last reached a new step. */
interface ScrollState {
  readonly lesson: string;
  readonly step: Element | null;
  readonly top: number;
}

const INITIAL: ScrollState = { lesson: '', step: null, top: 0 };

/** The scroll container: the side panel, or the sheet that covers the diagram. */
const PANEL = 'aside, [role="dialog"]';

/** Scrolls back to the question. */
export function scrollToStart(within: Element): void {
  const panel = within.closest(PANEL);
  if (panel) panel.scrollTop = 0;
}

/**
 * Scrolls a step into view, with room for the next step. Avoids `scrollIntoView`, which would also
 * change where Tab moves the focus next.
 */
function scrollToStep(panel: Element, step: Element): void {
  const room = panel.getBoundingClientRect();
  const { top, bottom } = step.getBoundingClientRect();
  const above = room.top + MARGIN - top;
  if (above > 0) panel.scrollTop -= above;
  else panel.scrollTop += Math.max(0, bottom + MARGIN - room.bottom);
}

const MARGIN = 56;

function isVisible(panel: Element, step: Element): boolean {
  const room = panel.getBoundingClientRect();
  const { top, bottom } = step.getBoundingClientRect();
  return bottom > room.top && top < room.bottom;
}

/**
 * True if the whole run is shown at once, as it is with reduced motion. The story then stays
 * scrolled to the question.
 */
function isOverview({ at, stepped, view }: Player, { trace: { ends } }: OpenRun): boolean {
  return stepped === null && at >= Math.min(ends, Math.ceil(view?.until ?? ends));
}
