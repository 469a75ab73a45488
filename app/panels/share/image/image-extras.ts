/** The parts of an exported image around the diagram: the logs beside it and the inset below it. */
import type { Brush } from '../../../model/canvas/brush.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import type { Player } from '../../../session/player.ts';
import { getInsetHeight, type getInset } from '../../../timeline/insets/inset.ts';
import { layOutInset } from '../../../timeline/insets/layout.ts';
import { layOutLaneLogs } from '../../../timeline/logs/lane-logs.ts';
import { paintLaneLogs } from '../../../timeline/logs/paint-lane-logs.ts';
import type { Scene } from '../../../timeline/scene.ts';
import { withOffset } from './offset.ts';

export interface ImageExtras {
  /** Height below the diagram. */
  readonly height: number;
  /** Paints in the diagram's coordinates. */
  paint(brush: Brush, palette: Palette): void;
}

/** @param playhead the moment of the logs and the graph, or null for the end */
export function layOutExtras(
  { trace, inset }: Pick<OpenRecording, 'trace'> & { readonly inset: ReturnType<typeof getInset> },
  { plot }: Scene,
  playhead: Pick<Player, 'at' | 'stepped'> | null,
  { width, logs: room }: Readonly<Record<'width' | 'logs', number>>,
): ImageExtras {
  const event = playhead ? (playhead.stepped ?? trace.lastBefore(playhead.at)) : Infinity;
  const below = inset && layOutInset(trace, inset, width, { event, maxWidth: width });
  // The logs stand at the lanes' ends, and must not show what happens after the view.
  const last = playhead ? event : trace.lastBefore(plot.view.until);
  const logs = room > 0 ? layOutLaneLogs(trace, Math.min(last, trace.length - 1), room) : null;
  return {
    height: inset ? getInsetHeight(inset, width) : 0,
    paint(brush, palette) {
      if (logs)
        withOffset(brush, width - room, 0, () => paintLaneLogs(brush, logs, plot.rows, palette));
      if (below) withOffset(brush, 0, plot.height, () => below.paint(brush, palette));
    },
  };
}
