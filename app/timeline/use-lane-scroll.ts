/** Vertical scrolling of a recording's lanes, which move behind a fixed axis. */
import { useEffect, useEffectEvent, type RefObject } from 'react';
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { Plot } from './plot/plot.ts';
import type { Row } from './plot/row-layout.ts';

/** Space that is kept between a revealed lane and the edge of the plot area. */
const MARGIN = 28;

interface ScrollState {
  readonly trace: Trace;
  readonly witness: readonly number[];
  readonly selection: number | null;
  /** The offset with which the plot was laid out. */
  readonly scrolled: number;
}

/**
 * Scrolls to the top for a new recording or witness, and to the lane of a newly selected event.
 * @returns a function that scrolls a row into view
 */
export function useLaneScroll(
  scroller: RefObject<HTMLElement | null>,
  plot: Plot | null,
  { trace, witness, selection, scrolled }: ScrollState,
): (row: Row) => void {
  const reveal = ({ y, ceiling, pinned }: Row): void => {
    if (!plot || plot.overflow === 0 || pinned) return;
    const { top, bottom } = plot.area;
    if (y >= top && y <= bottom - MARGIN / 4) return;
    const by = y < top ? ceiling - top - MARGIN : y - bottom + MARGIN;
    scroller.current?.scrollTo({ top: scrolled + by });
  };
  const revealEvent = useEffectEvent((event: number) => {
    const row = plot?.rowOf(event);
    if (row) reveal(row);
  });
  const isRecording = trace.data.annotations !== undefined;
  const canScroll = plot !== null && plot.overflow > 0;
  useEffect(() => {
    if (trace.data.annotations) scroller.current?.scrollTo({ top: 0 });
  }, [trace, scroller]);
  useEffect(() => {
    if (isRecording && witness.length > 0) scroller.current?.scrollTo({ top: 0 });
  }, [isRecording, witness, scroller]);
  useEffect(() => {
    if (canScroll && selection !== null) revealEvent(selection);
  }, [selection, canScroll]);
  return reveal;
}
