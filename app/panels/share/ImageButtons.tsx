/** Buttons that download, copy or print an image, or the images of all steps. */
import { useState } from 'react';
import type { Palette } from '../../model/canvas/palette.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { trackWork } from '../../ui/page/loads.ts';
import { fileName, save } from '../../ui/page/save.ts';
import { Choice } from './Choice.tsx';
import { readPaperPalette } from './image/colors.ts';
import type { ImageOptions, RunImage } from './image/image.ts';
import { printImages } from './image/print.ts';
import { copyPng, renderPng, renderSvg, renderZip, SCALES, type Scale } from './image/render.ts';
import styles from './share.module.css';

export interface ImageButtonsProps {
  /** The words of the file's name. */
  readonly name: readonly (string | number)[];
  readonly image: RunImage;
  readonly colors: Palette;
  /** Null if the image has no steps. */
  readonly createSteps: ((changes?: Partial<ImageOptions>) => readonly RunImage[]) | null;
}

export function ImageButtons({ name, image, colors, createSteps }: ImageButtonsProps) {
  const [scale, setScale] = useState<Scale>('twice');
  const [status, setStatus] = useState('');
  const saveSvg = () => {
    save(fileName(name, 'svg'), new Blob([renderSvg(image, colors)], { type: 'image/svg+xml' }));
    setStatus('Downloaded the SVG.');
  };
  const savePng = async () => {
    const png = await renderPng(image, colors, scale);
    if (png) save(fileName(name, 'png'), png);
    setStatus(png ? 'Downloaded the PNG.' : 'This browser cannot create an image of that size.');
  };
  const copy = async () => {
    const done = await copyPng(image, colors, scale);
    setStatus(done ? 'Copied the image.' : 'The browser blocked copying the image.');
  };
  const saveSteps = async (steps: readonly RunImage[]) => {
    setStatus('Drawing the steps …');
    save(fileName([...name, 'steps'], 'zip'), await trackWork(renderZip(steps, colors, scale)));
    setStatus('Downloaded all steps.');
  };
  return (
    <div className={styles['choices']}>
      <Button onClick={saveSvg}>Download SVG</Button>
      <Button onClick={() => void savePng()}>Download PNG</Button>
      <Button onClick={() => void copy()}>Copy PNG</Button>
      <Choice name="PNG size" words={SCALES} value={scale} onChange={setScale} />
      {createSteps && (
        <div className={styles['choices']}>
          <Button onClick={() => void saveSteps(createSteps())}>Download all steps</Button>
          <Button onClick={() => printImages(createSteps({ steps: true }), readPaperPalette())}>
            Print all steps
          </Button>
        </div>
      )}
      <span role="status" className={styles['hint']}>
        {status}
      </span>
    </div>
  );
}
