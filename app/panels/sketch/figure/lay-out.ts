/** Layout of any sketch's figure. */
import type { Sketch } from '../../../../sim-core/sketches/notation/sketch.ts';
import { layOutDiagram } from './diagram/figure.ts';
import { layOutHistory } from './history/figure.ts';
import { layOutLogs } from './logs.ts';
import { toPicture, type Picture, type PictureView } from './picture.ts';

export function layOutSketch(sketch: Sketch, view: PictureView): Picture {
  if (sketch.kind === 'diagram') return toPicture(layOutDiagram(sketch, view));
  if (sketch.kind === 'history') return toPicture(layOutHistory(sketch, view));
  return layOutLogs(sketch, view);
}
