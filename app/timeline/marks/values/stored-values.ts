/**
 * Stored values, drawn along a node's lane when the lesson names them as important:
 *
 *     ──┃ car = roadster   ┃ car = sedan     an edge marks each change
 *
 * Equal values have the same tint on all lanes. Lanes that are coloured by term get only edges and
 * labels.
 */
import {
  fillBox,
  strokeBox,
  strokePath,
  drawLabel,
  type Brush,
} from '../../../model/canvas/brush.ts';
import {
  crossesBox,
  line,
  type Box,
  type Label,
  type Point,
} from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import {
  findFirst,
  fitFontSize,
  labelBox,
  LINE_HEIGHT,
  textWidth,
  type LabelAnchor,
} from '../../../model/canvas/label-placer.ts';
import { getFigure } from '../../../model/figure/figure.ts';
import { listFinalValues } from '../../../model/figure/final-values.ts';
import { isReadValue, listNotableChanges } from '../../../model/figure/notable-changes.ts';
import { getLaneValues, type ValueInterval } from '../../../model/trace-index/lane-values.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { BAR, type LegendEntry } from '../../plot/legend-entry.ts';
import type { Row } from '../../plot/row-layout.ts';
import { getArrowLayout, type ArrowMark } from '../arrow-layout.ts';
import { findFinalColumn } from './final-values.ts';
import { addLaterValues } from './later-values.ts';
import { intervalBox, findVisibleIntervals } from '../bands.ts';

export interface StoredValueMark extends Box {
  readonly text: string;
  /** Index of the tint, or null if the lane is coloured by term. */
  readonly look: number | null;
  readonly label: Label | null;
  /** True if a line joins a label outside the band to the band's edge. */
  readonly hasFlag: boolean;
}

interface StoredValueLayer {
  readonly held: readonly StoredValueMark[];
}

export const held = {
  layOut(drawing: Drawing): readonly StoredValueMark[] {
    const { stays, intervals } = getLaneValues(drawing.traceIndex, drawing.options);
    const marks = findVisibleIntervals(drawing, intervals).flatMap((number) => {
      const interval = stays[number];
      return interval ? layOutValue(drawing, interval) : [];
    });
    return addLaterValues(drawing, marks).map(({ interval: _, ...mark }) => mark);
  },

  paint(brush: Brush, { held }: StoredValueLayer, palette: Palette): void {
    for (const { look, ...box } of held) {
      if (look !== null) fillBox(brush, box, palette[TINTS[look % TINTS.length] ?? 'paper']);
    }
  },

  /** Paints the edges over the state bands. */
  paintEdges(brush: Brush, { held }: StoredValueLayer, palette: Palette): void {
    for (const { look, ...box } of held) {
      const { left, top, bottom } = box;
      if (look !== null) strokeBox(brush, box, { color: palette.faint, width: 1 });
      strokePath(brush, line(left, top - 1, left, bottom + 1), { color: palette.ink, width: 2 });
    }
  },

  paintWords(brush: Brush, { held }: StoredValueLayer, palette: Palette): void {
    for (const { label, hasFlag, left, top, bottom } of held) {
      const isOutside = label !== null && (label.y < top || label.y > bottom);
      if (isOutside && hasFlag) {
        const [from, until] = label.y < top ? [top, label.y - 5] : [bottom, label.y + 5];
        strokePath(brush, line(left, from, left, until), { color: palette.ink, width: 1 });
      }
      const halo = isOutside ? { halo: palette.paper } : {};
      drawLabel(brush, label, { face: 'value', color: palette.ink, ...halo });
    }
  },

  /** Returns the value under the pointer, because its label may be shortened or omitted. */
  wordsAt({ held }: StoredValueLayer, { x, y }: Point): string | null {
    const found = held.find(({ left, right, top, bottom }) => {
      return left <= x && x <= right && top <= y && y <= bottom;
    });
    return found?.text ?? null;
  },

  legend: [
    {
      kind: 'held',
      label: 'stored value',
      swatch: [
        { path: BAR, color: 'faint', fill: 'term4Soft', width: 1 },
        { path: 'M2 1v12', color: 'ink', width: 2 },
      ],
      isPresent: ({ held }) => held.length > 0,
      findEvents: (traceIndex, { options }) =>
        getLaneValues(traceIndex, options).stays.map(({ step }) => step),
    },
  ] satisfies readonly LegendEntry<StoredValueLayer>[],
};

/** The first value has the lane's colour. Each later value has a distinct tint. */
const TINTS = ['lane', 'term4Soft', 'term0Soft', 'term3Soft', 'term2Soft', 'term5Soft'] as const;

function layOutValue(drawing: Drawing, interval: ValueInterval) {
  const rows = drawing.plot
    .rowsOf(interval.lane)
    .filter(({ strand }) => strand === interval.strand);
  return rows.map((row) => {
    const band = intervalBox(drawing, row, interval, [interval.step, interval.endStep]);
    const box = heighten(band, row, drawing.plot.barScale);
    const { text, fields } = interval;
    const { trace } = drawing.traceIndex;
    // Equal tints mean something only for one value that matters.
    const isPlain =
      isSummary(drawing) && (fields.length > 1 || !isReadValue(trace, fields[0]?.name ?? ''));
    const look = isPlain && interval.look !== null ? 0 : interval.look;
    const isNamed = !isInFinalBox(drawing, interval);
    const label = isNamed ? placeLabel(drawing, row, box, interval) : null;
    const hasFlag = isStepChange(drawing, interval.step) || isLastChange(drawing, interval);
    return { ...box, text, look, label, hasFlag, interval };
  });
}

/** True for the overview of a protocol's counterexample, unless the user asks for everything. */
function isSummary(drawing: Drawing): boolean {
  const { trace } = drawing.traceIndex;
  if (drawing.showsAll || !trace.data.claimReads || getFigure(trace)?.frame) return false;
  return findFinalColumn(drawing)?.isEnd ?? false;
}

/** In a summary, a longer text of all values would be crossed by arrows, and bury the change. */
const MAX_SUMMARY_LENGTH = 24;

/** Returns the texts for the band, the best first, and the text beside a narrow band. */
function listTexts(drawing: Drawing, interval: ValueInterval): [inside: string[], beside: string] {
  const { text, brief, step } = interval;
  const changes = interval.changes.map((change) => change.text);
  const { trace } = drawing.traceIndex;
  const [first = brief] = changes;
  if (!trace.data.isStepwise) return [[text, brief], first];
  if (!isSummary(drawing)) return [[text, changes.join(' · '), first, brief], first];
  const whole = text.length <= MAX_SUMMARY_LENGTH ? [text] : [];
  if (!isStepChange(drawing, step)) return [[...whole, ...whole.map(() => brief)], ''];
  const [notable] = listNotableChanges(trace, interval);
  return [
    [...whole, notable ?? first, ...(interval.fields.length > 1 ? [] : [brief])],
    notable ?? '',
  ];
}

/** True for a value that a step set, in a run of steps. */
function isStepChange({ traceIndex: { trace } }: Drawing, step: number): boolean {
  return trace.data.isStepwise === true && trace.at(step) > 0;
}

/** True if the value begins at the column of final values, and a box there has its text. */
function isInFinalBox(drawing: Drawing, { lane, step }: ValueInterval): boolean {
  const { traceIndex, options, plot } = drawing;
  const column = findFinalColumn(drawing);
  if (!column?.hasRoom || step > column.last || plot.xOf(step) !== column.left) return false;
  return listFinalValues(traceIndex, options, column.last).some((one) => one.lane === lane);
}

/** True for a lane's last value in a figure. Unlabelled, the previous one would seem final. */
function isLastChange({ traceIndex: { trace }, plot }: Drawing, stay: ValueInterval): boolean {
  const end = Math.min(plot.visible.until, trace.ends);
  return (
    stay.from > Math.max(0, plot.visible.from) && stay.until >= end && getFigure(trace) !== null
  );
}

/** The band is slightly taller than its lane, as far as the operation bars above the lane allow. */
const HEIGHT = { by: 1.35, least: 13 } as const;

function heighten(box: Box, { y, half, folded }: Row, squeeze: number): Box {
  if (folded) return box;
  const halfHeight = Math.max(half, Math.min(half * HEIGHT.by, HEIGHT.least * squeeze));
  return { ...box, top: y - halfHeight, bottom: y + halfHeight };
}

const PADDING = 8;
/** Number of positions to try for a label, from left to right. Dots may be in the way. */
const MAX_TRIES = 24;
const STEP = 9;

function placeLabel(drawing: Drawing, row: Row, box: Box, interval: ValueInterval): Label | null {
  const { plot, placer, furniture, fontSize } = drawing;
  if (furniture !== 'whole' || row.folded) return null;
  const left = Math.max(box.left, plot.area.left) + PADDING;
  const column = findFinalColumn(drawing);
  const end = column?.hasRoom && column.isEnd ? column.left : plot.area.right;
  const right = Math.min(box.right, end) - 2;
  const y = (box.top + box.bottom) / 2;
  const { front, hasLabels } = getArrowLayout(drawing);
  const crossing = hasLabels ? front.filter(({ points }) => crossesBox(points, box)) : [];
  const within = (words: string, avoided: readonly ArrowMark[]): Label | null => {
    const last = right - textWidth(words, 'value');
    const maxSize = Math.min(fontSize, box.bottom - box.top - 8);
    for (let x = left, tries = 0; x <= last && tries < MAX_TRIES; x += STEP, tries++) {
      const spot = { x, y, align: 'left' } as const;
      const size = fitFontSize(words, 'value', right - x, maxSize);
      const textBox = labelBox(words, 'value', { ...spot, size });
      if (avoided.some(({ points }) => crossesBox(points, textBox))) continue;
      const label =
        placer.place(words, 'value', { ...spot, size }) ?? placer.place(words, 'value', spot);
      if (label) return label;
    }
    return null;
  };
  const over = (words: string): Label | null => {
    const y = box.top - LINE_HEIGHT / 2 - 1;
    const last = right - textWidth(words, 'value');
    // An execution tag and its label may occupy the start of the band.
    for (let x = left - PADDING, tries = 0; x <= last && tries < MAX_TRIES; x += STEP, tries++) {
      const label = placer.place(words, 'value', { x, y, align: 'left' });
      if (label) return label;
    }
    return null;
  };
  const [texts, change] = listTexts(drawing, interval);
  const words = [...new Set(texts)].filter((one) => one !== '');
  const inside = findFirst(words, (one) => within(one, crossing) ?? within(one, []));
  const beside = (): Label | null => placeBeside(drawing, box, change);
  if (isStepChange(drawing, interval.step)) return inside ?? beside();
  return inside ?? findFirst(words, over) ?? (isLastChange(drawing, interval) ? beside() : null);
}

/** Distances from a band's edge to a label's centre. A negative one is above the band. */
const BESIDE = [-9, 9, -23, 23];
/** Distance from such a label to the line that joins it to its step. */
const FLAG_GAP = 4;

/** Places a change whose band is too narrow for it, above or below the band's start. */
function placeBeside(drawing: Drawing, box: Box, text: string): Label | null {
  const { placer, plot } = drawing;
  if (text === '' || box.left < plot.area.left) return null;
  const spots = BESIDE.flatMap((offset): LabelAnchor[] => {
    const y = (offset < 0 ? box.top : box.bottom) + offset;
    return [
      { x: box.left + FLAG_GAP, y, align: 'left' },
      { x: box.left - FLAG_GAP, y, align: 'right' },
    ];
  });
  const isOffLanes = ({ y }: Point): boolean => plot.rows.every((row) => Math.abs(row.y - y) > 14);
  const { front } = getArrowLayout(drawing);
  // The line to a distant label passes the place of a near one.
  const cutsText = ({ y }: Point): boolean => {
    const [top, bottom] = y < box.top ? [y + 8, box.top - 6] : [box.bottom + 6, y - 8];
    return top < bottom && !placer.isFree({ left: box.left, right: box.left + 1, top, bottom });
  };
  // A label on the left could be taken for the previous value.
  const getCost = (spot: LabelAnchor): number =>
    (spot.align === 'left' ? 0 : 2.5) +
    (cutsText(spot) ? 3 : 0) +
    front.filter(({ points }) => crossesBox(points, labelBox(text, 'value', spot))).length;
  const best = spots.filter(isOffLanes).sort((a, b) => getCost(a) - getCost(b));
  return findFirst(best, (spot) => placer.place(text, 'value', spot));
}
