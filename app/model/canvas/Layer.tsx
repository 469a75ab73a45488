/**
 * Canvas layer. It is sharp at any pixel ratio and repaints on the next frame when `draw` changes.
 */
import { useCallback, useRef, useSyncExternalStore } from 'react';
import type { Brush } from './brush.ts';
import { useMagnified } from '../../ui/page/magnified.ts';
import { usePainting } from './use-painting.ts';
import styles from './layer.module.css';

export interface LayerProps {
  /** Offset within the plot. Defaults to the top left corner. */
  readonly left?: number;
  readonly top?: number;
  readonly width: number;
  readonly height: number;
  /** Enlarges what `draw` draws. */
  readonly scale?: number;
  /** Draws on a cleared canvas, in the plot's CSS pixels. A new function triggers a repaint. */
  readonly draw: (brush: Brush) => void;
}

export function Layer({ left = 0, top = 0, width, height, scale = 1, draw }: LayerProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const ratio = useSyncExternalStore(onPixelRatio, () => devicePixelRatio) * useMagnified();
  const paint = useCallback(
    (element: HTMLCanvasElement) =>
      paintOn(element, { left, top, width, height, scale, draw }, ratio),
    [left, top, width, height, scale, draw, ratio],
  );
  usePainting(canvas, paint);
  const style = { left, top, width, height };
  return <canvas ref={canvas} className={styles.layer} style={style} aria-hidden />;
}

function paintOn(
  canvas: HTMLCanvasElement,
  { left, top, width, height, scale, draw }: Required<LayerProps>,
  ratio: number,
): void {
  const brush = canvas.getContext('2d');
  if (!brush) return;
  const pixelWidth = Math.round(width * ratio);
  const pixelHeight = Math.round(height * ratio);
  // Setting the size clears the canvas, so set it only when it changes.
  if (canvas.width !== pixelWidth) canvas.width = pixelWidth;
  if (canvas.height !== pixelHeight) canvas.height = pixelHeight;
  brush.setTransform(ratio, 0, 0, ratio, -left * ratio, -top * ratio);
  // Hinted glyphs have other widths than those that label placement assumes.
  brush.textRendering = 'geometricPrecision';
  brush.clearRect(left, top, width, height);
  brush.scale(scale, scale);
  draw(brush);
}

/**
 * Subscribes to pixel ratio changes (another screen, or page zoom). A media query matches only one
 * ratio, so it is recreated after each change.
 */
function onPixelRatio(changed: () => void): () => void {
  let query: MediaQueryList;
  const watch = (): void => {
    query = matchMedia(`(resolution: ${devicePixelRatio}dppx)`);
    query.addEventListener('change', moved);
  };
  const moved = (): void => {
    query.removeEventListener('change', moved);
    changed();
    watch();
  };
  watch();
  return () => query.removeEventListener('change', moved);
}
