/** Outages. A crashed process has a red box on its lane, and a paused process a faded one. */
import { fillBox, strokePath, drawLabel, type Brush } from '../../../model/canvas/brush.ts';
import { placeAlongBox, placeInBox } from '../placement/box-labels.ts';
import { intervalBox } from '../placement/lane-boxes.ts';
import { eventsOfKind } from '../dots.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { Outage } from '../../../model/trace-index/outages.ts';
import { line, type Box, type Label } from '../../../model/canvas/geometry.ts';
import type { LegendEntry } from '../../plot/legend-entry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { formatTraceDuration } from '../../../model/text/trace-time.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';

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
          // A state's name in here would say that the node was running.
          drawing.placer.block(box);
          return { ...box, kind, label };
        }),
      ),
    );
  },

  /** An outage is translucent, because the state or the call beneath it may outlast it. */
  paint(brush: Brush, { outages }: Outages, palette: Palette): void {
    const pen = { color: palette.faint, width: 1, dash: [2, 3] };
    for (const outage of outages) {
      const { left, right, top, bottom, kind } = outage;
      brush.globalAlpha = 0.75;
      fillBox(brush, outage, palette.paper);
      brush.globalAlpha = 0.13;
      if (kind === 'down') fillBox(brush, outage, palette.bad);
      brush.globalAlpha = 1;
      if (kind === 'paused')
        for (const y of [top, bottom]) strokePath(brush, line(left, y, right, y), pen);
    }
  },

  paintWords(brush: Brush, { outages }: Outages, palette: Palette): void {
    for (const { label, kind } of outages)
      drawLabel(brush, label, {
        face: 'value',
        color: kind === 'down' ? palette.bad : palette.ink,
      });
  },

  legend: [
    {
      kind: 'paused',
      label: 'paused',
      swatch: [{ path: 'M1 3h24M1 11h24', color: 'faint', dash: '2 3' }],
      isPresent: ({ outages }) => outages.some(({ kind }) => kind === 'paused'),
      isLabelled: ({ outages }) =>
        outages.some(({ kind, label }) => label !== null && kind === 'paused'),
      findEvents: ({ trace }) => eventsOfKind(trace, 'pause'),
    },
  ] satisfies readonly LegendEntry<Outages>[],
};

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

function placeLabel(drawing: Drawing, box: Box, texts: readonly string[]): Label | null {
  const wanted = { texts, face: 'value' } as const;
  return (
    placeInBox(drawing, box, wanted) ??
    placeAlongBox(drawing, box, wanted) ??
    placeInBox(drawing, box, { ...wanted, mayCross: true })
  );
}
