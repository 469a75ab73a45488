/** Preview of an exported image, scaled to the available width. */
import { useCallback, useRef } from 'react';
import type { Palette } from '../../model/canvas/palette.ts';
import { usePainting } from '../../model/canvas/use-painting.ts';
import type { RunImage } from './image/image.ts';
import { drawOn } from './image/render.ts';
import styles from './share.module.css';

export interface ImagePreviewProps {
  readonly image: RunImage;
  readonly colors: Palette;
}

export function ImagePreview({ image, colors }: ImagePreviewProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const paint = useCallback(
    (element: HTMLCanvasElement) => drawOn(element, image, colors, 1),
    [image, colors],
  );
  usePainting(canvas, paint);
  return (
    <canvas
      ref={canvas}
      className={styles['picture']}
      role="img"
      aria-label={`Diagram of ${image.title}`}
    />
  );
}
