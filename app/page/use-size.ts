/** The size of an element, as long as it is on the page. */
import { useLayoutEffect, useState, type RefObject } from 'react';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Null until it has been measured. */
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
 * The most height that an element has needed, in CSS pixels: for a legend whose lines take room
 * from the picture that it is about. Begins anew with another width, subject or room.
 *
 * @param room the height that the two of them share
 */
export function useMostHeight(
  element: RefObject<HTMLElement | null>,
  subject: object,
  room: number,
): number {
  const { width, height } = useSize(element) ?? { width: 0, height: 0 };
  const [kept, keep] = useState({ subject, room, width, height });
  const isOther = kept.subject !== subject || kept.room !== room || kept.width !== width;
  if (isOther || kept.height < height) keep({ subject, room, width, height });
  return kept.height;
}
