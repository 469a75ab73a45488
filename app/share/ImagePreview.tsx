/** Preview of an exported image, scaled to the available width. */
import { useCallback, useRef } from 'react';
import type { Palette } from '../canvas/palette.ts';
import { usePainting } from '../canvas/use-painting.ts';
import type { RunImage } from './image.ts';
import { drawOn } from './render.ts';
import styles from './share.module.css';

export interface ImagePreviewProps {
  readonly picture: RunImage;
  readonly colors: Palette;
}

export function ImagePreview({ picture, colors }: ImagePreviewProps) {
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
