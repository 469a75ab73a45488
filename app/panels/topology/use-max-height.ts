/** A height that only grows, so that the topology does not jump. */
import { useState, type RefObject } from 'react';
import { useSize } from '../../ui/page/use-size.ts';

/**
 * Returns the maximum height that an element has had, in CSS pixels. Used for a legend, whose lines
 * take space from its diagram. Resets when the width, the subject or the shared height changes.
 *
 * @param room the height that the legend and the diagram share
 */
export function useMaxHeight(
  element: RefObject<HTMLElement | null>,
  subject: object,
  room: number,
): number {
  const { width, height } = useSize(element) ?? { width: 0, height: 0 };
  const [peak, setPeak] = useState({ subject, room, width, height });
  const hasChanged = peak.subject !== subject || peak.room !== room || peak.width !== width;
  if (hasChanged || peak.height < height) setPeak({ subject, room, width, height });
  return peak.height;
}
