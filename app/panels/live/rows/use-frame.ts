/** The live timeline's latest frame. A view or a time that changes nothing causes no render. */
import { useLayoutEffect, useState } from 'react';
import { live } from '../../../session/live/live.ts';
import { hasTasks } from '../../../session/live/requests.ts';
import { player } from '../../../session/player.ts';
import { useReportError } from '../../../ui/failures/Section.tsx';
import { cancelDraw, drawOnNextFrame } from '../../../ui/page/frames.ts';
import { prefersReducedMotion } from '../../../ui/page/motion.ts';
import type { Size } from '../../../ui/page/use-size.ts';
import { computeFrame, type Frame } from './motion.ts';

/** While the run plays, the timeline changes at most once in this many milliseconds. */
const INTERVAL = 26;
/** A frame that receives a view is expensive, so the timeline waits this much longer. */
const PATIENCE = 32;

export function useFrame(size: Size | null, showsAll: boolean): Frame | null {
  const [frame, setFrame] = useState<Frame | null>(null);
  const fail = useReportError();
  useLayoutEffect(() => {
    if (!size || size.width === 0 || size.height === 0) return;
    let last: Frame | null = null;
    let seen = live.getState().run;
    let shownAt = -Infinity;
    const schedule = (): void => drawOnNextFrame(update);
    const update = (): void => {
      const { run, isPlaying } = live.getState();
      const { at, playing } = player.getState();
      const time = performance.now();
      if (!run) return;
      const isBusy = run !== seen || hasTasks();
      seen = run;
      if (playing && time - shownAt < INTERVAL + (isBusy ? PATIENCE : 0)) return schedule();
      try {
        const now = prefersReducedMotion() ? null : time;
        const next = computeFrame({ run, at, size, showsAll, isPlaying, now }, last);
        if (next === last) return;
        last = next;
        shownAt = time;
        setFrame(next);
        if (next.isMoving) schedule();
      } catch (thrown) {
        fail(thrown);
      }
    };
    const stops = [live.subscribe(schedule), player.subscribe(schedule), () => cancelDraw(update)];
    update();
    return () => stops.forEach((stop) => stop());
  }, [size, showsAll, fail]);
  return frame;
}
