/**
 * Read rounds, drawn below the leader's lane while reads wait for a round of heartbeats. A round
 * that no majority acknowledged is dashed:
 *
 *     S1 ──▐ leader · term 1                 ▌──
 *            ▮ round 1    ┌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌┐ round 2: no majority
 */
import { fillBox, strokeBox, type Brush } from '../../../canvas/brush.ts';
import type { Point } from '../../../canvas/geometry.ts';
import type { Palette } from '../../../canvas/palette.ts';
import { readRoundsOf } from '../../../survey/logs/read-rounds.ts';
import type { Drawing } from '../../sheet/drawing.ts';
import { boxPath, type LegendEntry } from '../../sheet/legend-entry.ts';
import { stripAt, stripUnder, writeStrips, type Strip } from './strip.ts';

export interface ReadRoundMark extends Strip {
  readonly isAcknowledged: boolean;
}

interface ReadRounds {
  readonly readRounds: readonly ReadRoundMark[];
}

/** Maximum number of rounds. The longest are kept. */
const MOST = 200;

export const readRounds = {
  layOut(drawing: Drawing): readonly ReadRoundMark[] {
    const { rounds, intervals } = readRoundsOf(drawing.traceIndex);
    return intervals.longest({ ...drawing.plot.visible, minLength: 0 }, MOST).flatMap((number) => {
      const { round, isAcknowledged, ...stretch } = rounds[number]!;
      const name = `round ${round}`;
      const isGivenUp = !isAcknowledged && stretch.until < drawing.traceIndex.trace.ends;
      const names = isGivenUp ? [`${name}: no majority`, name] : [name];
      const strip = stripUnder(drawing, stretch, names);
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
    writeStrips(brush, scene.readRounds, palette),

  eventAt: (scene: ReadRounds, point: Point) => stripAt(scene.readRounds, point),

  legend: [entry(true), entry(false)],
};

function entry(isAcknowledged: boolean): LegendEntry<ReadRounds> {
  const look = isAcknowledged ? ({ fill: 'accent' } as const) : { dash: '3 2' };
  const isSuch = (round: { readonly isAcknowledged: boolean }) =>
    round.isAcknowledged === isAcknowledged;
  return {
    kind: isAcknowledged ? 'round' : 'unanswered',
    label: `read round: ${isAcknowledged ? 'a' : 'no'} majority replies`,
    swatch: [{ path: boxPath(1, 4, [24, 6], 2), color: 'accent', ...look }],
    isPresent: (scene) => scene.readRounds.some(isSuch),
    findEvents: (survey) =>
      readRoundsOf(survey)
        .rounds.filter(isSuch)
        .map(({ event }) => event),
  };
}
