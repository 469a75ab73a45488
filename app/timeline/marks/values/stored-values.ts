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
  getCornerRadius,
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
import { termColors, type Palette, type TermColors } from '../../../model/canvas/palette.ts';
import {
  countFitting,
  findFirst,
  labelBox,
  type LabelAnchor,
} from '../../../model/canvas/label-placer.ts';
import { getFigure } from '../../../model/figure/figure.ts';
import { listFinalValues } from '../../../model/figure/final-values.ts';
import { isReadValue, listNotableChanges } from '../../../model/figure/notable-changes.ts';
import {
  getLaneValues,
  type LaneField,
  type ValueInterval,
} from '../../../model/trace-index/lane-values.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { BAR, type LegendEntry } from '../../plot/legend-entry.ts';
import type { Plot } from '../../plot/plot.ts';
import type { Row } from '../../plot/row-layout.ts';
import { getArrowLayout } from '../placement/arrow-layout.ts';
import { findFinalColumn } from './final-values.ts';
import { addLaterValues } from './later-values.ts';
import {
  findLeaderBehind,
  paintOnLeader,
  placeAlongBox,
  placeInBox,
} from '../placement/box-labels.ts';
import { getLaneBoxes, PADDING, type LaneBox } from '../placement/lane-boxes.ts';

export interface StoredValueMark extends Box {
  readonly text: string;
  /** Number of the tint, 0 for none, or null if the lane is coloured by term. */
  readonly look: number | null;
  readonly label: Label | null;
  /** True if a line joins a label outside the band to the band's edge. */
  readonly hasFlag: boolean;
  readonly isCleared: boolean;
  /** The term of the leader on whose box the label lies. */
  readonly leaderTerm: number | null;
}

interface StoredValueLayer {
  readonly held: readonly StoredValueMark[];
  readonly plot: Plot;
}

export const held = {
  layOut(drawing: Drawing): readonly StoredValueMark[] {
    const named = new Set<Row>();
    const marks = getLaneBoxes(drawing).values.map((value) => layOutValue(drawing, value, named));
    return addLaterValues(drawing, marks).map(({ interval: _, ...mark }) => {
      // A role's name must not lie across a value's edge.
      const { left, right, top, bottom, look, isCleared } = mark;
      if (look === null) drawing.placer.block({ left, top, bottom, right: left + 1 });
      if (isCleared) drawing.placer.block({ left: right - 1, top, bottom, right });
      return mark;
    });
  },

  paint(brush: Brush, { held }: StoredValueLayer, palette: Palette): void {
    for (const mark of held) {
      if (mark.look === null) paintOnRole(brush, mark, palette);
      else paintBox(brush, mark, palette);
    }
  },

  paintWords(brush: Brush, { held, plot }: StoredValueLayer, palette: Palette): void {
    for (const { label, hasFlag, look, leaderTerm, left, top, bottom } of held) {
      const isOutside = label !== null && (label.y < top || label.y > bottom);
      if (isOutside && hasFlag) {
        const [from, until] = label.y < top ? [top, label.y - 5] : [bottom, label.y + 5];
        strokePath(brush, line(left, from, left, until), { color: palette.ink, width: 1 });
      }
      // A live run's labels do not slide away from the arrows.
      const ground = plot.isLive && look !== null ? { halo: getColors(look, palette).tint } : {};
      const halo = isOutside ? { halo: palette.paper } : ground;
      if (label && leaderTerm !== null) paintOnLeader(brush, label, leaderTerm, palette);
      else
        drawLabel(brush, label, { face: 'value', color: getColors(look, palette).edge, ...halo });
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
      swatch: [{ path: BAR, color: 'term1', fill: 'term1Soft' }],
      isPresent: ({ held }) => held.length > 0,
      isLabelled: ({ held }) => held.some(({ label }) => label !== null),
      findEvents: (traceIndex, { options }) =>
        getLaneValues(traceIndex, options).stays.map(({ step }) => step),
    },
  ] satisfies readonly LegendEntry<StoredValueLayer>[],
};

/** The terms whose colours the values take in turn. */
export const TINTS: readonly number[] = [1, 0, 2, 5, 4, 3];

function getColors(look: number | null, palette: Palette): TermColors {
  if (!look) return { tint: palette.lane, edge: palette.ink };
  return termColors(TINTS[(look - 1) % TINTS.length]!, palette);
}

function paintBox(brush: Brush, { look, ...box }: StoredValueMark, palette: Palette): void {
  const { tint, edge } = getColors(look, palette);
  const pen = look === 0 ? { color: palette.faint, width: 1 } : { color: edge, width: 1.2 };
  fillBox(brush, box, tint, getCornerRadius(box));
  strokeBox(brush, box, pen, getCornerRadius(box));
}

/** Length of a bracket's arms. */
const ARM = 5;

/** Paints an edge, or two brackets if no value follows. The light rim shows on a leader's box. */
function paintOnRole(brush: Brush, mark: StoredValueMark, palette: Palette): void {
  const { left, right, top, bottom, isCleared } = mark;
  const paintEdge = (x: number, arm: number): void => {
    const path = [...line(x + arm, top, x, top), ...line(x, bottom, x + arm, bottom)];
    strokePath(brush, path, { color: palette.paper, width: 3.5 });
    strokePath(brush, path, { color: palette.ink, width: 1.2 });
  };
  paintEdge(left, isCleared ? ARM : 0);
  if (isCleared) paintEdge(right, -ARM);
}

/** True if a value on a role's box ends in view, on a running node, and no other replaces it. */
function endsAlone({ traceIndex, options, plot }: Drawing, interval: ValueInterval): boolean {
  const { look, lane, until, endStep } = interval;
  if (look !== null || endStep < 0 || until > plot.visible.until) return false;
  const { stays, intervals } = getLaneValues(traceIndex, options);
  const next = intervals.longest({ from: until, until }, Infinity).map((one) => stays[one]!);
  return ![...next, ...traceIndex.outages].some((one) => one.lane === lane && one.from === until);
}

/** @param named the rows on which an earlier label has the value's name */
function layOutValue(drawing: Drawing, value: LaneBox<ValueInterval>, named: Set<Row>) {
  const { row, box, interval } = value;
  const { text, fields } = interval;
  const { trace } = drawing.traceIndex;
  // Equal tints mean something only for one value that matters.
  const isPlain =
    !interval.state &&
    isSummary(drawing) &&
    (fields.length > 1 || !isReadValue(trace, fields[0]?.name ?? ''));
  const look = interval.look === null ? null : isPlain ? 0 : interval.look + 1;
  const isNamed = !isInFinalBox(drawing, interval);
  const label = isNamed ? placeLabel(drawing, value, named.has(row)) : null;
  if (label && look !== null) named.add(row);
  const hasFlag = isNeeded(drawing, interval) || isOneOfFew(drawing, interval);
  const leader = label && findLeaderBehind(drawing, labelBox(label.text, 'value', label));
  return {
    ...box,
    text,
    look,
    label,
    hasFlag,
    isCleared: endsAlone(drawing, interval),
    interval,
    leaderTerm: leader?.interval.term ?? null,
  };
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
  if (interval.state) return listStateTexts(drawing, interval, interval.state);
  // On a role's box, a node's name without its field would seem to name the lane.
  const isAmbiguous = interval.look === null && trace.nodes.some(({ name }) => name === brief);
  if (!trace.data.isStepwise) return [isAmbiguous ? [text] : [text, brief], first];
  if (!isSummary(drawing)) return [[text, changes.join(' · '), first, brief], first];
  const whole = text.length <= MAX_SUMMARY_LENGTH ? [text] : [];
  if (!isStepChange(drawing, step)) return [[...whole, ...whole.map(() => brief)], ''];
  const [notable] = listNotableChanges(trace, interval);
  return [
    [...whole, notable ?? first, ...(interval.fields.length > 1 ? [] : [brief])],
    notable ?? '',
  ];
}

/** Splits `a.b, c (child: d)`. */
const BETWEEN_LEAVES = /, | \(|\)/;

/** A machine's state is named before its fields. A narrow band names only the state entered. */
function listStateTexts(
  drawing: Drawing,
  { text, brief, step, lane, changes }: ValueInterval,
  state: LaneField,
): [inside: string[], beside: string] {
  if (state.step !== step)
    return [[text, `${state.text} · ${changes[0]?.text ?? '…'}`, state.text], brief];
  const { stays } = getLaneValues(drawing.traceIndex, drawing.options);
  const before = stays.find((one) => one.endStep === step && one.lane === lane)?.state?.text;
  const leaves = state.text.split(BETWEEN_LEAVES);
  const [entered = leaves[0]!] = leaves.filter(
    (leaf) => !before?.split(BETWEEN_LEAVES).includes(leaf),
  );
  const short = leaves.length > 1 ? `${entered}, …` : entered.replace(/.*\./, '');
  const children = state.text.replace(/^[^(]*\(?/, '');
  const both = children && !children.startsWith(entered) ? `${short} (${children}` : '';
  return [[text, state.text, both, short], short];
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

function isNeeded(drawing: Drawing, interval: ValueInterval): boolean {
  return isStepChange(drawing, interval.step) || isLastChange(drawing, interval);
}

/** With at most this many values in view, even a narrow one gets its name, where that is clear. */
const MAX_FLAGGED = 8;

function isOneOfFew(drawing: Drawing, { look, from }: ValueInterval): boolean {
  return look !== null && from > 0 && getLaneBoxes(drawing).values.length <= MAX_FLAGGED;
}

function placeLabel(
  drawing: Drawing,
  { row, box, interval }: LaneBox<ValueInterval>,
  isNamed: boolean,
): Label | null {
  if (drawing.furniture !== 'whole' || row.folded) return null;
  const column = findFinalColumn(drawing);
  const room =
    column?.hasRoom && column.isEnd ? { ...box, right: Math.min(box.right, column.left) } : box;
  const [texts, change] = listTexts(drawing, interval);
  const wanted = { texts: [...new Set(texts)].filter(Boolean), face: 'value' } as const;
  const bare = isNamed && interval.fields.length === 1 ? [`= ${interval.fields[0]!.value}`] : [];
  const cut =
    isOneOfFew(drawing, interval) && !column ? abbreviate(drawing, box, interval.brief) : [];
  const inside =
    placeInBox(drawing, room, { ...wanted, texts: [...wanted.texts, ...bare] }) ??
    (isStepChange(drawing, interval.step) ? null : placeAlongBox(drawing, room, wanted)) ??
    placeInBox(drawing, room, { ...wanted, texts: [...wanted.texts, ...cut], mayCross: true });
  if (inside || isNeeded(drawing, interval)) return inside ?? placeBeside(drawing, box, change);
  return isOneOfFew(drawing, interval) ? placeBeside(drawing, box, interval.brief, 0) : null;
}

const MIN_LETTERS = 3;

/** Cuts a word to its box. A cut number or list would be another value. */
function abbreviate({ plot }: Drawing, { left, right }: Box, word: string): string[] {
  const room = Math.min(right, plot.area.right) - left - 2 * PADDING;
  const letters = countFitting(word, 'value', room) - 1;
  return letters >= MIN_LETTERS && /^\p{L}+$/u.test(word) ? [`${word.slice(0, letters)}…`] : [];
}

/** Distances from a band's edge to a label's centre. A negative one is above the band. */
const BESIDE = [-9, 9, -26, 26];
/** Distance from such a label to the line that joins it to its step. */
const FLAG_GAP = 4;

/** Places a change whose band is too narrow for it, above or below the band's start. */
function placeBeside(
  drawing: Drawing,
  box: Box,
  text: string,
  maxCrossings = Infinity,
): Label | null {
  const { placer, plot } = drawing;
  if (text === '' || box.left < plot.area.left) return null;
  const spots = BESIDE.flatMap((offset): LabelAnchor[] => {
    const y = (offset < 0 ? box.top : box.bottom) + offset;
    return [
      { x: box.left + FLAG_GAP, y, align: 'left' },
      { x: box.left - FLAG_GAP, y, align: 'right' },
    ];
  });
  const hasPrevious = getLaneBoxes(drawing).values.some(
    (one) => one.box.top === box.top && one.box.right === box.left,
  );
  const isTimed = !drawing.traceIndex.trace.data.isStepwise;
  const getText = ({ align }: LabelAnchor): string =>
    isTimed && hasPrevious && align === 'right' ? `then ${text}` : text;
  // A label that is nearer to another lane would seem to be that lane's value.
  const isOffLanes = ({ y }: Point): boolean =>
    plot.rows.every((row) => {
      const isNearer = Math.abs(row.y - y) < Math.abs((box.top + box.bottom) / 2 - y) - 1;
      return Math.abs(row.y - y) > row.half + 6 && !isNearer;
    });
  const { front } = getArrowLayout(drawing);
  // The line to a distant label passes the place of a near one.
  const cutsText = ({ y }: Point): boolean => {
    const [top, bottom] = y < box.top ? [y + 8, box.top - 6] : [box.bottom + 6, y - 8];
    return top < bottom && !placer.isFree({ left: box.left, right: box.left + 1, top, bottom });
  };
  const countCrossings = (spot: LabelAnchor): number =>
    front.filter(({ points }) => crossesBox(points, labelBox(getText(spot), 'value', spot))).length;
  // A label on the left could be taken for the previous value.
  const getCost = (spot: LabelAnchor): number =>
    (spot.align === 'left' ? 0 : 2.5) + (cutsText(spot) ? 3 : 0) + countCrossings(spot);
  const best = spots
    .filter((spot) => isOffLanes(spot) && countCrossings(spot) <= maxCrossings)
    .sort((a, b) => getCost(a) - getCost(b));
  return findFirst(best, (spot) => placer.place(getText(spot), 'value', spot));
}
