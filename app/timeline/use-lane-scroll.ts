/** Vertical scrolling of a recording's lanes, which move behind a fixed axis. */
import { useEffect, useEffectEvent, type RefObject } from 'react';
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { Plot, Row } from './plot/plot.ts';

/** Space that is kept between a revealed lane and the edge of the plot area. */
const MARGIN = 28;

interface ScrollState {
  readonly trace: Trace;
  readonly selection: number | null;
  /** The offset with which the plot was laid out. */
  readonly scrolled: number;
}

/**
 * Scrolls to the top of a new recording, and to the lane of a newly selected event.
 * @returns a function that scrolls a row into view
 */
export function useLaneScroll(
  scroller: RefObject<HTMLElement | null>,
  plot: Plot | null,
  { trace, selection, scrolled }: ScrollState,
): (row: Row) => void {
  const reveal = ({ y, pinned }: Row): void => {
    if (!plot || plot.overflow === 0 || pinned) return;
    const { top, bottom } = plot.area;
    if (y >= top && y <= bottom - MARGIN / 4) return;
    const by = y < top ? y - top - MARGIN : y - bottom + MARGIN;
    scroller.current?.scrollTo({ top: scrolled + by });
  };
  const revealEvent = useEffectEvent((event: number) => {
    const row = plot?.rowOf(event);
    if (row) reveal(row);
  });
  const canScroll = plot !== null && plot.overflow > 0;
  useEffect(() => {
    if (trace.data.annotations) scroller.current?.scrollTo({ top: 0 });
  }, [trace, scroller]);
  useEffect(() => {
    if (canScroll && selection !== null) revealEvent(selection);
  }, [selection, canScroll]);
  return reveal;
}
