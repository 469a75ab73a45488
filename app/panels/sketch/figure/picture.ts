/** A laid-out figure of a sketch, which the page, an exported image and a worksheet draw alike. */
import { drawLabel } from '../../../model/canvas/brush.ts';
import type { Label } from '../../../model/canvas/geometry.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import type { ImageExtras } from '../../share/image/image-extras.ts';
import { layOutText } from '../../share/image/image-text.ts';
import { layOutLegend, toImage, type RunImage } from '../../share/image/image.ts';
import { withOffset } from '../../share/image/offset.ts';
import { paint } from '../../../timeline/paint.ts';
import { NAME_SIZE, type Figure } from './scene/scene.ts';
import type { PictureRegion, PictureView } from './scene/view.ts';

export type { PictureView };

/** It has the least size at which its labels are legible and apart. The page scales it up. */
export interface Picture extends RunImage {
  readonly regions: readonly PictureRegion[];
}

/** Puts the names of the processes before the lanes, and the legend below them. */
export function toPicture({ scene, title, legend, notes, regions }: Figure): Picture {
  const { plot, lanes } = scene;
  const widest = Math.max(...lanes.map(({ name }) => textWidth(name, 'value', NAME_SIZE)));
  const gutter = Math.ceil(widest) + 2 * MARGIN;
  const entries = legend.map(({ label }) => textWidth(label, 'words') + LEGEND_ENTRY);
  const width = Math.ceil(Math.max(gutter + plot.width + MARGIN, ...entries));
  const names = lanes.map(({ name: text, y }): Label => {
    return { text, x: gutter - MARGIN, y, align: 'right', size: NAME_SIZE };
  });
  const drawn: ImageExtras = {
    height: plot.height,
    paint(brush, palette) {
      // A run's pale lanes would vanish on a projector or a photocopy.
      withOffset(brush, gutter, 0, () => paint(brush, scene, { ...palette, rule: palette.edge }));
      for (const name of names) drawLabel(brush, name, { face: 'value', color: palette.ink });
    },
  };
  const below = legend.length > 0 ? layOutLegend(legend, width) : { height: 4, paint() {} };
  const texts = notes.map((note) => layOutText(note, 'note', width));
  return {
    ...toImage(title, width, [drawn, ...texts, below]),
    regions: regions.map(({ box, ...region }) => {
      return { ...region, box: { ...box, left: box.left + gutter, right: box.right + gutter } };
    }),
  };
}

const MARGIN = 8;
/** The width of a legend's swatch and margins. */
const LEGEND_ENTRY = 64;
