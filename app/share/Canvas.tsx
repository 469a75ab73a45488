/** Preview of an exported image, scaled to the available width. */
import { useCallback, useRef } from 'react';
import type { Palette } from '../canvas/palette.ts';
import { usePainting } from '../canvas/use-painting.ts';
import type { Picture } from './picture.ts';
import { drawOn } from './render.ts';
import styles from './share.module.css';

export interface CanvasProps {
  readonly picture: Picture;
  readonly colors: Palette;
}

export function Canvas({ picture, colors }: CanvasProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const paint = useCallback(
    (element: HTMLCanvasElement) => drawOn(element, picture, colors, 1),
    [picture, colors],
  );
  usePainting(canvas, paint);
  return (
    <canvas
      ref={canvas}
      className={styles['picture']}
      role="img"
      aria-label={`Diagram of ${picture.title}`}
    />
  );
}
