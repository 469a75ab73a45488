/** Renders an image as SVG, as PNG or on a canvas. */
import { strToU8, zipSync, type Zippable } from 'fflate';
import type { Palette } from '../../../model/canvas/palette.ts';
import { trackWork } from '../../../ui/page/loads.ts';
import type { RunImage } from './image.ts';
import { svgBrush } from './svg-brush.ts';

/** Labels for the PNG scale, in image pixels per CSS pixel. */
export const SCALES = { once: '1×', twice: '2×', thrice: '3×' } as const;
export type Scale = keyof typeof SCALES;

const FACTORS: Readonly<Record<Scale, number>> = { once: 1, twice: 2, thrice: 3 };

export function renderSvg(image: RunImage, colors: Palette): string {
  const { brush, finish } = svgBrush(image);
  image.draw(brush, colors);
  return finish(image.title);
}

/** Resolves to null if the image exceeds the browser's canvas size limit. */
export function renderPng(image: RunImage, colors: Palette, scale: Scale): Promise<Blob | null> {
  const canvas = document.createElement('canvas');
  drawOn(canvas, image, colors, FACTORS[scale]);
  return trackWork(new Promise((done) => canvas.toBlob(done, 'image/png')));
}

/** Returns a ZIP file that has each image as SVG and, if the browser can create it, as PNG. */
export async function renderZip(
  images: readonly RunImage[],
  colors: Palette,
  scale: Scale,
): Promise<Blob> {
  const files: Zippable = {};
  for (const [index, image] of images.entries()) {
    const name = `step-${String(index + 1).padStart(2, '0')}`;
    files[`${name}.svg`] = strToU8(renderSvg(image, colors));
    const png = await renderPng(image, colors, scale);
    if (png) files[`${name}.png`] = [new Uint8Array(await png.arrayBuffer()), { level: 0 }];
  }
  return new Blob([new Uint8Array(zipSync(files))], { type: 'application/zip' });
}

/** Returns true if the image was copied to the clipboard. */
export async function copyPng(image: RunImage, colors: Palette, scale: Scale): Promise<boolean> {
  try {
    const png = renderPng(image, colors, scale).then((blob) => blob ?? new Blob());
    await trackWork(navigator.clipboard.write([new ClipboardItem({ 'image/png': png })]));
    return true;
  } catch {
    return false;
  }
}

export function drawOn(
  canvas: HTMLCanvasElement,
  image: RunImage,
  colors: Palette,
  scale: number,
): void {
  canvas.width = Math.round(image.width * scale);
  canvas.height = Math.round(image.height * scale);
  const brush = canvas.getContext('2d');
  if (!brush) return;
  brush.scale(scale, scale);
  image.draw(brush, colors);
}
