/**
 * Read rounds, drawn below the leader's lane while reads wait for a round of heartbeats. A round
 * that no majority acknowledged is dashed:
 *
 *     S1 ──▐ leader · term 1                 ▌──
 *            ▮ round 1    ┌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌┐ round 2: no majority
 */
import { fillBox, strokeBox, type Brush } from '../../../model/canvas/brush.ts';
import type { Point } from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { getReadRounds } from '../../../model/trace-index/logs/read-rounds.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { boxPath, type LegendEntry } from '../../plot/legend-entry.ts';
import { findStripEvent, layOutStrip, paintStripLabels, type Strip } from './strip.ts';

export interface ReadRoundMark extends Strip {
  readonly isAcknowledged: boolean;
}

interface ReadRounds {
  readonly readRounds: readonly ReadRoundMark[];
}

/** Maximum number of rounds. The longest are kept. */
const MAX_MARKS = 200;

export const readRounds = {
  layOut(drawing: Drawing): readonly ReadRoundMark[] {
    const { rounds, intervals } = getReadRounds(drawing.traceIndex);
    return intervals
      .longest({ ...drawing.plot.visible, minLength: 0 }, MAX_MARKS)
      .flatMap((number) => {
        const { round, isAcknowledged, ...interval } = rounds[number]!;
        const name = `round ${round}`;
        const isAbandoned = !isAcknowledged && interval.until < drawing.traceIndex.trace.ends;
        const names = isAbandoned ? [`${name}: no majority`, name] : [name];
        const strip = layOutStrip(drawing, interval, names);
        return strip ? { ...strip, isAcknowledged } : [];
      });
  },

  paint(brush: Brush, { readRounds: marks }: ReadRounds, palette: Palette): void {
    for (const mark of marks) {
      fillBox(brush, mark, mark.isAcknowledged ? palette.accent : palette.paper, 2);
      const dash = mark.isAcknowledged ? [] : [3, 2];
      strokeBox(brush, mark, { color: palette.accent, width: 1.4, dash }, 2);
    }
  },

  paintWords: (brush: Brush, scene: ReadRounds, palette: Palette) =>
    paintStripLabels(brush, scene.readRounds, palette),

  eventAt: (scene: ReadRounds, point: Point) => findStripEvent(scene.readRounds, point),

  legend: [legendEntry(true), legendEntry(false)],
};

function legendEntry(isAcknowledged: boolean): LegendEntry<ReadRounds> {
  const style = isAcknowledged ? ({ fill: 'accent' } as const) : { dash: '3 2' };
  const matches = (round: { readonly isAcknowledged: boolean }) =>
    round.isAcknowledged === isAcknowledged;
  return {
    kind: isAcknowledged ? 'round' : 'unanswered',
    label: `read round: ${isAcknowledged ? 'a' : 'no'} majority replies`,
    swatch: [{ path: boxPath(1, 4, [24, 6], 2), color: 'accent', ...style }],
    isPresent: (scene) => scene.readRounds.some(matches),
    findEvents: (traceIndex) =>
      getReadRounds(traceIndex)
        .rounds.filter(matches)
        .map(({ event }) => event),
  };
}
