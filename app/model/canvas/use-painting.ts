/** Canvas repainting. Paints on the next frame after a change, or after the context is restored. */
import { useEffect, type RefObject } from 'react';
import { useReportError } from '../../ui/failures/Section.tsx';
import { drawOnNextFrame, cancelDraw } from '../../ui/page/frames.ts';

/** @param paint a new function triggers a repaint */
export function usePainting(
  canvas: RefObject<HTMLCanvasElement | null>,
  paint: (canvas: HTMLCanvasElement) => void,
): void {
  const fail = useReportError();
  useEffect(() => {
    const element = canvas.current;
    if (!element) return;
    const draw = (): void => {
      try {
        paint(element);
      } catch (thrown) {
        fail(thrown);
      }
    };
    const drawAgain = (): void => drawOnNextFrame(draw);
    drawAgain();
    // A canvas is empty after the graphics driver restarts.
    element.addEventListener('contextrestored', drawAgain);
    return () => {
      element.removeEventListener('contextrestored', drawAgain);
      cancelDraw(draw);
    };
  }, [canvas, paint, fail]);
}
