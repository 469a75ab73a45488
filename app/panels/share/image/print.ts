/** Printing of images, one to a page. `print.module.css` hides the rest of the document. */
import type { Palette } from '../../../model/canvas/palette.ts';
import { WIDTHS, type RunImage } from './image.ts';
import { renderSvg } from './render.ts';
import { onReset } from '../../../ui/page/state.ts';
import styles from './print.module.css';

let pages: HTMLElement | null = null;
onReset(removePages);

export function printImages(images: readonly RunImage[], colors: Palette): void {
  removePages();
  pages = document.createElement('div');
  const isWide = images.every(({ width }) => width >= WIDTHS.slide);
  pages.className = styles[isWide ? 'slides' : 'pages'] ?? '';
  for (const image of images) {
    const svg = new DOMParser().parseFromString(renderSvg(image, colors), 'image/svg+xml');
    // A shadow root keeps the clip ids of one image apart from those of the others.
    const page = pages.appendChild(document.createElement('div'));
    svg.documentElement.setAttribute('part', 'image');
    page.attachShadow({ mode: 'open' }).append(svg.documentElement);
  }
  document.body.append(pages);
  addEventListener('afterprint', removePages, { once: true });
  print();
}

function removePages(): void {
  pages?.remove();
  pages = null;
}
