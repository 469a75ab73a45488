/** The live timeline as a part of an exported image. */
import type { Brush } from '../../../model/canvas/brush.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { paint } from '../../../timeline/paint.ts';
import { computeFrame } from './motion.ts';
import { paintMargins } from './paint-margins.ts';

const HEIGHT = 580;
const MARGIN = 16;

export function layOutLiveTimeline(run: OpenRecording, at: number, width: number) {
  const size = { width: width - MARGIN, height: HEIGHT };
  const { scene } = computeFrame(
    { run, at, size, showsAll: false, isPlaying: false, now: null },
    null,
  );
  return {
    height: HEIGHT,
    paint(brush: Brush, palette: Palette): void {
      paint(brush, scene, palette);
      paintMargins(brush, scene, palette);
    },
  };
}
