/** The animation that takes the nodes to their new seats when the sides or the members change. */
import { useEffect, useMemo, useState } from 'react';
import { between } from '../../model/canvas/geometry.ts';
import { onEveryFrame } from '../../ui/page/frames.ts';
import { prefersReducedMotion } from '../../ui/page/motion.ts';
import { moveSeat, type Layout } from './scene/seats.ts';

/** In milliseconds. */
const DURATION = 450;

interface Slide {
  readonly from: Layout | null;
  readonly to: Layout | null;
  readonly subject: unknown;
  readonly progress: number;
}

/**
 * Returns the layout to draw in this frame.
 * @param subject the user's arrangement. A change of it, like a resize, takes effect at once.
 */
export function useSlide(to: Layout | null, subject: unknown): Layout | null {
  const [known, setSlide] = useState<Slide>({ from: null, to, subject, progress: 1 });
  const slide = known.to === to ? known : startSlide(known, to, subject);
  if (slide !== known) setSlide(slide);
  const { from } = slide;
  useEffect(() => {
    if (!from) return;
    let start: number | undefined;
    return onEveryFrame((now) => {
      start ??= now;
      const progress = (now - start) / DURATION;
      setSlide((before) => ({ ...before, progress }));
      return progress < 1;
    });
  }, [from]);
  return useMemo(() => interpolate(slide), [slide]);
}

function startSlide(before: Slide, to: Layout | null, subject: unknown): Slide {
  if (!before.to || !to) return { from: null, to, subject, progress: 1 };
  const { room, at } = before.to;
  const isSameStage = before.subject === subject && room === to.room && at.length === to.at.length;
  const hasMoved = at.some(({ x, y }, lane) => x !== to.at[lane]?.x || y !== to.at[lane]?.y);
  const slides = isSameStage && hasMoved && !prefersReducedMotion();
  return { from: slides ? interpolate(before) : null, to, subject, progress: 0 };
}

function interpolate({ from, to, progress }: Slide): Layout | null {
  if (!from || !to || progress >= 1) return to;
  const eased = progress * progress * (3 - 2 * progress);
  const mix = (a: number, b: number): number => a + (b - a) * eased;
  const at = to.at.map((seat, lane) => {
    const old = from.at[lane] ?? seat;
    return { ...moveSeat(seat, between(old, seat, eased)), radius: mix(old.radius, seat.radius) };
  });
  if (!from.dial || !to.dial) return { ...to, at, isSliding: true };
  const centre = between(from.dial.centre, to.dial.centre, eased);
  const dial = { ...to.dial, centre, radius: mix(from.dial.radius, to.dial.radius) };
  return { ...to, at, dial, isSliding: true };
}
