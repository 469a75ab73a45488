/** Outages. A crashed process has a gap in its lane, and a paused process has a faded interval. */
import { fillBox, strokePath, drawLabel, type Brush } from '../../model/canvas/brush.ts';
import { intervalBox } from './bands.ts';
import { eventsOfKind } from './dots.ts';
import type { Drawing } from '../plot/drawing.ts';
import type { Outage } from '../../model/trace-index/outages.ts';
import { line, type Box, type Label } from '../../model/canvas/geometry.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { findFirst, textWidth } from '../../model/canvas/label-placer.ts';
import { formatTraceDuration } from '../../model/text/trace-time.ts';
import { formatRoundedTime } from '../../../sim-core/base/time.ts';

export interface OutageMark extends Box {
  readonly kind: Outage['kind'];
  readonly label: Label | null;
}

interface Outages {
  readonly outages: readonly OutageMark[];
}

export const outages = {
  /** Labels each outage inside the lane, if the label fits. */
  layOut(drawing: Drawing): readonly OutageMark[] {
    const { plot, furniture } = drawing;
    return (['down', 'paused'] as const).flatMap((kind) =>
      findVisibleOutages(drawing, kind).flatMap((outage) =>
        plot.rowsOf(outage.lane).map(({ y, half, folded }) => {
          const box = { ...getExtent(drawing, outage), top: y - half, bottom: y + half };
          const texts = listLabels(drawing, outage);
          const label = furniture === 'whole' && !folded ? placeLabel(drawing, box, texts) : null;
          return { ...box, kind, label };
        }),
      ),
    );
  },

  /**
   * Paints pauses, which are translucent because the state beneath them resumes later. The gaps for
   * crashes are drawn in `lanes.ts`.
   */
  paint(brush: Brush, { outages }: Outages, palette: Palette): void {
    const pen = { color: palette.faint, width: 1, dash: [2, 3] };
    for (const outage of outages.filter(({ kind }) => kind === 'paused')) {
      const { left, right, top, bottom } = outage;
      brush.globalAlpha = 0.65;
      fillBox(brush, outage, palette.paper);
      brush.globalAlpha = 1;
      for (const y of [top, bottom]) strokePath(brush, line(left, y, right, y), pen);
    }
  },

  paintWords(brush: Brush, { outages }: Outages, palette: Palette): void {
    for (const { label } of outages)
      drawLabel(brush, label, { face: 'words', color: palette.ink, halo: palette.paper });
  },

  legend: [
    {
      kind: 'paused',
      label: 'paused',
      swatch: [{ path: 'M1 3h24M1 11h24', color: 'faint', dash: '2 3' }],
      isPresent: ({ outages }) => outages.some(({ kind }) => kind === 'paused'),
      findEvents: ({ trace }) => eventsOfKind(trace, 'pause'),
    },
  ] satisfies readonly LegendEntry<Outages>[],
};

const PADDING = 5;
/** Width of the glyphs at each end of a gap. */
const GLYPH_WIDTH = 9;

/** Returns the gaps in a lane, each from a crash to the restart. */
export function findLaneGaps(
  drawing: Drawing,
  lane: number,
): readonly Pick<Box, 'left' | 'right'>[] {
  return findVisibleOutages(drawing, 'down')
    .filter((outage) => outage.lane === lane)
    .map((outage) => getExtent(drawing, outage));
}

function findVisibleOutages(
  { traceIndex, plot }: Drawing,
  kind: Outage['kind'],
): readonly Outage[] {
  const { from, until } = plot.visible;
  return traceIndex.outages.filter(
    (one) => one.kind === kind && one.from <= until && one.until >= from,
  );
}

/** An outage that lasts until the run ends has no duration, which would suggest a recovery. */
function listLabels({ traceIndex }: Drawing, { kind, from, until }: Outage): readonly string[] {
  const duration = formatTraceDuration(traceIndex.trace, until - from, formatRoundedTime);
  return until >= traceIndex.trace.ends || duration === null
    ? [kind]
    : [`${kind} ${duration}`, kind];
}

function getExtent(drawing: Drawing, outage: Outage): Pick<Box, 'left' | 'right'> {
  const { left, right } = intervalBox(drawing, { y: 0, half: 0 }, outage, outage.events);
  return { left, right };
}

/** Offsets from the start of the outage. Messages that arrive meanwhile have dots on the lane. */
const OFFSETS = [0, 12, 24, 40, 64, 96] as const;

function placeLabel({ placer, plot }: Drawing, box: Box, texts: readonly string[]): Label | null {
  const x = Math.max(box.left, plot.area.left) + GLYPH_WIDTH + PADDING;
  const right = Math.min(box.right - GLYPH_WIDTH, plot.area.right);
  const y = (box.top + box.bottom) / 2;
  return findFirst(texts, (text) =>
    findFirst(OFFSETS, (offset) => {
      const fits = textWidth(text, 'words') <= right - x - offset;
      return fits ? placer.place(text, 'words', { x: x + offset, y, align: 'left' }) : null;
    }),
  );
}
