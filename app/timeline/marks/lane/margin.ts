/**
 * The margin of a race: a bracket from one arrival to the other, with the time between them.
 *
 *          24 ms too late
 *          ┌────────────┐
 *     ─────┴────────────┴─────
 */
import { formatMargin } from '../../../../sim-core/base/time.ts';
import { drawLabel, strokePath, type Brush } from '../../../model/canvas/brush.ts';
import type { Box, Label, Polyline } from '../../../model/canvas/geometry.ts';
import { labelBox, textWidth } from '../../../model/canvas/label-placer.ts';
import { toneColor, type Palette } from '../../../model/canvas/palette.ts';
import { getFigure } from '../../../model/figure/figure.ts';
import type { RaceMargin } from '../../../model/figure/race-margin.ts';
import type { Tone } from '../../../model/text/tone.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { listCrossingPaths } from '../placement/clear-spots.ts';
import { measureLane } from '../placement/lane-boxes.ts';

export interface MarginMark {
  readonly path: Polyline;
  readonly label: Label;
  readonly tone: Tone;
}

export const margin = {
  layOut(drawing: Drawing): MarginMark | null {
    const { plot, placer, traceIndex } = drawing;
    const race = getShownMargin(drawing);
    const row = race && plot.rowOf(race.second);
    if (!row) return null;
    const left = plot.xOf(race.first);
    const right = plot.xOf(race.second);
    if (left < plot.area.left || right > plot.area.right) return null;
    const gap = traceIndex.trace.at(race.second) - traceIndex.trace.at(race.first);
    const text = `${formatMargin(gap)} ${race.kind}`;
    const { y } = row;
    const gaps = plot.rows.map((other) => Math.abs(other.y - y) || Infinity);
    const height = Math.min(HEIGHT, 0.6 * Math.min(...gaps));
    const box = { left, right, top: y - height, bottom: y + height };
    const best = findSpot(drawing, text, box, race.kind === 'too early');
    if (!best) return null;
    const { level, label } = best;
    placer.block({ left, right, top: level - 3, bottom: level + 3 });
    const getFoot = (x: number): number => y + Math.sign(level - y) * measureLane(drawing, row, x);
    const path = [
      { x: left, y: getFoot(left) },
      { x: left, y: level },
      { x: right, y: level },
      { x: right, y: getFoot(right) },
    ];
    return { path, label: placer.restore(label, 'value'), tone: race.tone };
  },

  paint(brush: Brush, scene: { readonly margin: MarginMark | null }, palette: Palette): void {
    if (!scene.margin) return;
    const { path, label, tone } = scene.margin;
    const color = toneColor(tone, palette);
    strokePath(brush, path, { color, width: 2 });
    drawLabel(brush, label, { face: 'value', color, halo: palette.paper });
  },
};

/** Distance from the lane to the bracket, which clears the lane's boxes, and on to the label. */
const HEIGHT = 21;
const LABEL_OFFSET = 12;
const FONT_SIZE = 15;

/** Explore draws its own brackets. */
function getShownMargin(drawing: Drawing): RaceMargin | undefined {
  const { traceIndex, showsSteps, races, furniture } = drawing;
  const isShown = showsSteps && races.length === 0 && furniture === 'whole';
  return isShown ? getFigure(traceIndex.trace)?.race : undefined;
}

/** Returns the free spot, at the top or the bottom of the box, that the fewest arrows cross. */
function findSpot(
  drawing: Drawing,
  text: string,
  { left, right, top, bottom }: Box,
  isEarly: boolean,
) {
  const reach = textWidth(text, 'value', FONT_SIZE) / 2 + LABEL_OFFSET;
  const beyond = [(left + right) / 2, left + reach, right - reach].flatMap((x) => [
    { x, y: top - LABEL_OFFSET, level: top },
    { x, y: bottom + LABEL_OFFSET, level: bottom },
  ]);
  const beside = [right + reach, left - reach].flatMap((x) => {
    return [top, bottom].map((y) => ({ x, y, level: y }));
  });
  // A step's disc is joined to its event by a line.
  const steps = getFigure(drawing.traceIndex.trace)?.steps ?? [];
  const stems = steps.map(({ event }) => drawing.plot.xOf(event));
  const spots = [...beyond, ...beside].flatMap(({ x, y, level }) => {
    const label: Label = { text, x, y, align: 'center', size: FONT_SIZE };
    const box = labelBox(text, 'value', label);
    const crossings =
      listCrossingPaths(drawing, box).length +
      stems.filter((stem) => box.left < stem && stem < box.right).length / 2;
    // The label describes the request, so it avoids the other arrival's side.
    const cost = crossings + ((isEarly ? x > right : x < left) ? 2 : 0);
    return drawing.placer.isFree(box) ? [{ label, level, cost }] : [];
  });
  return spots.sort((a, b) => a.cost - b.cost)[0];
}
