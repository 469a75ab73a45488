/**
 * Final values, in a box on each lane after a protocol's violation or after a run's last step. The
 * values that a violated claim read come first, in its colour:
 *
 *     ──(13)───┤ leader = B1 │
 *              │ log = []    │
 */
import { drawLabel, fillBox, strokeBox, type Brush } from '../../../model/canvas/brush.ts';
import type { Box, Label } from '../../../model/canvas/geometry.ts';
import { LINE_HEIGHT, textWidth } from '../../../model/canvas/label-placer.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { getFigure } from '../../../model/figure/figure.ts';
import { FINAL_GAP, FINAL_PADDING } from '../../../model/figure/final-values.ts';
import {
  listFinalValues,
  wrapValue,
  type FinalValues,
} from '../../../model/figure/final-values.ts';
import type { LaneField } from '../../../model/trace-index/lane-values.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { Row } from '../../plot/row-layout.ts';

export interface FinalValuesMark extends FinalColumn {
  readonly boxes: readonly FinalBox[];
}

interface FinalBox extends Box {
  readonly lane: number;
  readonly lines: readonly FinalLine[];
}

interface FinalLine extends Label {
  /** Red or amber if a violated or observed claim read this value. */
  readonly color: 'bad' | 'unknown' | 'ink';
}

interface FinalValuesLayer {
  /** Null unless the diagram is a figure that has the column. */
  readonly finalValues: FinalValuesMark | null;
}

/** The space after the event `last`. */
interface FinalColumn extends Pick<Box, 'left' | 'right'> {
  readonly last: number;
  /** True in a run of steps, in which nothing follows the column. */
  readonly isEnd: boolean;
  /** False if the column is too narrow for boxes, or is out of view. */
  readonly hasRoom: boolean;
}

const MIN_LENGTH = 8;

export const finalValues = {
  layOut(drawing: Drawing): FinalValuesMark | null {
    const column = findFinalColumn(drawing);
    if (!column) return null;
    const { traceIndex, options, plot } = drawing;
    const all = column.hasRoom ? listFinalValues(traceIndex, options, column.last) : [];
    const boxes = all.flatMap((values) =>
      plot
        .rowsOf(values.lane)
        .filter(({ strand, folded }) => strand === values.strand && !folded)
        .map((row) => layOutBox(drawing, column, row, values)),
    );
    return { ...column, boxes };
  },

  paint(brush: Brush, { finalValues }: FinalValuesLayer, palette: Palette): void {
    for (const { lines, ...box } of finalValues?.boxes ?? []) {
      const color = lines[0]?.color ?? 'ink';
      const pen =
        color === 'ink'
          ? { color: palette.faint, width: 1 }
          : { color: palette[color], width: 1.5 };
      fillBox(brush, box, palette.paper, 4);
      strokeBox(brush, box, pen, 4);
      for (const line of lines)
        drawLabel(brush, line, { face: 'value', color: palette[line.color] });
    }
  },
};

/** Returns null unless the drawing is a figure that has the column. */
export function findFinalColumn({ traceIndex, plot, furniture }: Drawing): FinalColumn | null {
  const { trace } = traceIndex;
  const isFigure = plot.timeScale.axis === 'story' && furniture === 'whole';
  const last = isFigure ? getFigure(trace)?.final : undefined;
  if (last === undefined) return null;
  const until = trace.at(last) + 1;
  const left = plot.xOf(last);
  // The margin of a whole run's view is free too.
  const right = Math.min(plot.area.right, until < trace.ends ? plot.x(until) : Infinity);
  const hasRoom = left >= plot.area.left && countCharacters({ left, right }) >= MIN_LENGTH;
  return { last, left, right, hasRoom, isEnd: trace.data.isStepwise === true };
}

function countCharacters({ left, right }: Pick<Box, 'left' | 'right'>): number {
  return Math.floor((right - left - FINAL_GAP - 2 * FINAL_PADDING) / textWidth('0', 'value'));
}

function layOutBox(
  drawing: Drawing,
  column: FinalColumn,
  row: Row,
  { lane, fields }: FinalValues,
): FinalBox {
  const { plot, placer } = drawing;
  const left = column.left + FINAL_GAP;
  const texts = fields
    .map((field) => ({ text: field.text, color: chooseColor(drawing, lane, field) }))
    .sort((a, b) => Number(a.color === 'ink') - Number(b.color === 'ink'))
    .flatMap(({ text, color }) => {
      return wrapValue(text, countCharacters(column)).map((line) => ({ text: line, color }));
    });
  const gaps = plot.rows.map(({ y }) => Math.abs(y - row.y) || Infinity);
  const most = Math.max(1, Math.floor((Math.min(...gaps) - 8) / LINE_HEIGHT));
  const shown = texts.slice(0, most);
  const height = shown.length * LINE_HEIGHT + 6;
  const top = Math.max(1, Math.min(row.y - height / 2, plot.area.bottom + 4 - height));
  const lines = shown.map(({ text, color }, index): FinalLine => {
    const isCut = index === most - 1 && texts.length > most;
    const spot = { x: left + FINAL_PADDING, y: top + 3.5 + (index + 0.5) * LINE_HEIGHT };
    return { ...spot, text: isCut ? `${text} …` : text, color, align: 'left' };
  });
  const width = Math.max(...lines.map(({ text }) => textWidth(text, 'value'))) + 2 * FINAL_PADDING;
  const box = { left, right: left + width, top, bottom: top + height };
  placer.block(box);
  return { ...box, lane, lines };
}

/** A value that has changed since the violation is not the one that the claim read. */
function chooseColor(drawing: Drawing, lane: number, field: LaneField): FinalLine['color'] {
  const { nodes, claimReads = [] } = drawing.traceIndex.trace.data;
  const reads = claimReads.filter(({ node, name, field: key }) => {
    return node === nodes[lane]?.name && (key && name) === field.name;
  });
  const verdict = drawing.verdicts.find(({ claim, witness }) => {
    return reads.some((read) => read.claim === claim) && witness.some((one) => one >= field.step);
  });
  if (!verdict) return 'ink';
  return verdict.tone === 'violated' ? 'bad' : 'unknown';
}
