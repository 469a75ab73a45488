/** Hooks that track an element's size. */
import { useLayoutEffect, useState, type RefObject } from 'react';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Returns null until the element has been measured. */
export function useSize(element: RefObject<HTMLElement | null>): Size | null {
  const [size, setSize] = useState<Size | null>(null);
  useLayoutEffect(() => {
    const observed = element.current;
    if (!observed) return;
    const measure = (): void => {
      const { clientWidth: width, clientHeight: height } = observed;
      setSize((before) =>
        before?.width === width && before.height === height ? before : { width, height },
      );
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(observed);
    return () => observer.disconnect();
  }, [element]);
  return size;
}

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
