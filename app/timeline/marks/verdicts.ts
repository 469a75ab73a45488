/**
 * Verdict marks on the axis, at each verdict's step or at the end of its witness. Verdicts with the
 * same tone and position share one mark with all their names. Different tones get marks side by
 * side.
 *
 *       silent conflict            the second row of names
 *     ──────────────▲● store is linearizable ──── axis
 */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { formatMarkLabel } from '../../model/text/claim-text.ts';
import { isMarked, type Tone, type DisplayVerdict } from '../../model/text/tone.ts';
import type { Drawing } from '../plot/drawing.ts';
import { boxAround, distance, type Label, type Point } from '../../model/canvas/geometry.ts';
import {
  findFirst,
  labelBox,
  LabelPlacer,
  textWidth,
  type LabelAnchor,
} from '../../model/canvas/label-placer.ts';
import { boxPath, discPath, type LegendEntry } from '../plot/legend-entry.ts';
import type { VerdictMark } from '../plot/footer.ts';
import { findMarkedEvent } from '../../../sim-core/run/story/marked-event.ts';

export interface Verdicts {
  readonly verdicts: readonly VerdictMark[];
}

export const verdicts = {
  layOut(drawing: Drawing): readonly VerdictMark[] {
    return addLabels(drawing, placeMarks(drawing));
  },

  markAt({ verdicts }: Verdicts, point: Point): VerdictMark | null {
    return verdicts.find((mark) => distance(mark, point) < HIT_RADIUS) ?? null;
  },

  legend: [
    {
      kind: 'violated',
      label: 'violated',
      swatch: [{ path: 'M13 2l6 10H7z', color: 'bad', fill: 'bad' }],
      isPresent: ({ verdicts }) => verdicts.some(({ tone }) => tone === 'violated'),
      isLabelled: ({ verdicts }) => verdicts.every(({ label }) => label !== null),
      findEvents: ({ trace }, { verdicts }) => lastWitnessEvents(trace, verdicts, 'violated'),
    },
    {
      kind: 'undecided',
      label: 'verdict unknown',
      swatch: [{ path: 'M13 2l6 10H7z', color: 'unknown' }],
      isPresent: ({ verdicts }) => verdicts.some(({ tone }) => tone === 'unknown'),
      isLabelled: ({ verdicts }) => verdicts.every(({ label }) => label !== null),
      findEvents: ({ trace }, { verdicts }) => lastWitnessEvents(trace, verdicts, 'unknown'),
    },
    {
      kind: 'noticed',
      label: 'conflict noticed',
      swatch: [{ path: 'M13 1l6 6-6 6-6-6z', color: 'unknown', fill: 'unknown' }],
      isPresent: ({ verdicts }) => verdicts.some(({ tone }) => tone === 'noticed'),
      isLabelled: ({ verdicts }) => verdicts.every(({ label }) => label !== null),
      findEvents: ({ trace }, { verdicts }) => lastWitnessEvents(trace, verdicts, 'noticed'),
    },
    {
      kind: 'refused',
      label: 'conflict rejected',
      swatch: [{ path: boxPath(8, 2, [10, 10]), color: 'fail', fill: 'fail' }],
      isPresent: ({ verdicts }) => verdicts.some(({ tone }) => tone === 'refused'),
      isLabelled: ({ verdicts }) => verdicts.every(({ label }) => label !== null),
      findEvents: ({ trace }, { verdicts }) => lastWitnessEvents(trace, verdicts, 'refused'),
    },
    {
      kind: 'observed',
      label: 'observed',
      swatch: [{ path: 'M13 1l6 6-6 6-6-6z', color: 'unknown', fill: 'unknown' }],
      isPresent: ({ verdicts }) => verdicts.some(({ tone }) => tone === 'observed'),
      isLabelled: ({ verdicts }) => verdicts.every(({ label }) => label !== null),
      findEvents: ({ trace }, { verdicts }) => lastWitnessEvents(trace, verdicts, 'observed'),
    },
    {
      kind: 'holds',
      label: 'holds',
      swatch: [{ path: discPath(13, 4), color: 'ok', fill: 'ok' }],
      isPresent: ({ verdicts }) => verdicts.some(({ tone }) => tone === 'holds'),
      isLabelled: ({ verdicts }) => verdicts.every(({ label }) => label !== null),
      findEvents: ({ trace }, { verdicts }) => lastWitnessEvents(trace, verdicts, 'holds'),
    },
  ] satisfies readonly LegendEntry<Verdicts>[],
};

/** A compared run may have no row for verdicts. Its labels must then avoid their marks. */
export const verdictRoom = {
  layOut(drawing: Drawing): null {
    const { plot, placer } = drawing;
    if (plot.axis === null || plot.axis > plot.area.bottom + 1) return null;
    for (const mark of placeMarks(drawing)) placer.block(boxAround(mark, STEP, STEP));
    return null;
  },
};

function placeMarks(drawing: Drawing): VerdictMark[] {
  if (drawing.furniture === 'bare') return [];
  const marks: VerdictMark[] = [];
  for (const spot of groupVerdicts(drawing)) {
    marks.push(createMark(drawing, spot, findFreeX(drawing, marks, spot.x)));
  }
  return marks.sort((a, b) => a.x - b.x);
}

/** Distance between marks that share a position. */
const STEP = 14;

/** Marks within this distance count as neighbours. */
const NEIGHBOUR_DISTANCE = 1.5 * STEP;

/** Minimum distance at which two marks do not overlap. */
const MIN_DISTANCE = 12;

/** Height of a row of labels. Rows stack upwards from the marks. */
const ROW_HEIGHT = 17;

/** Half the width of a mark. */
const MARK_RADIUS = 7;

/** Hit radius. A finger is wider than a mark. */
const HIT_RADIUS = 11;

/** Horizontal padding of a label, which a neighbouring mark may overlap. */
const PADDING = 2;

/** Verdicts with the same tone and position. */
interface VerdictGroup {
  readonly x: number;
  readonly members: DisplayVerdict[];
}

/** Groups the visible verdicts that get a mark. */
function groupVerdicts({ verdicts, traceIndex, plot }: Drawing): VerdictGroup[] {
  const spots: VerdictGroup[] = [];
  for (const verdict of verdicts.filter(isMarked)) {
    const lastWitness = findMarkedEvent(traceIndex.trace, verdict);
    const at = lastWitness < 0 ? traceIndex.trace.ends : traceIndex.trace.at(lastWitness);
    if (at < plot.visible.from || at > plot.visible.until) continue;
    const isInColumn = traceIndex.trace.data.isStepwise && lastWitness >= 0;
    const x = isInColumn ? plot.xOf(lastWitness) : plot.x(at);
    const same = spots.find(({ x: other, members: [first] }) => {
      return Math.abs(other - x) < STEP && first?.tone === verdict.tone;
    });
    if (same) same.members.push(verdict);
    else spots.push({ x, members: [verdict] });
  }
  return spots;
}

function createMark({ plot }: Drawing, { members }: VerdictGroup, x: number): VerdictMark {
  const { claim = '', tone = 'holds' } = members[0] ?? {};
  const titles = members.map(formatMarkLabel);
  const words = titles.join(' · ');
  const sentence = members.map((verdict) => verdict.sentence).join(' ');
  const label = null;
  return { claim, tone, words, titles, sentence, x, label, y: (plot.axis ?? plot.height) - 8 };
}

/** Returns the nearest free x on the axis. */
function findFreeX({ plot }: Drawing, marks: readonly VerdictMark[], x: number): number {
  const { left, right } = plot.area;
  const start = Math.max(left + MARK_RADIUS, Math.min(right - MARK_RADIUS, x));
  const isFree = (position: number): boolean =>
    left + MARK_RADIUS <= position &&
    position <= right - MARK_RADIUS &&
    marks.every((other) => Math.abs(other.x - position) >= MIN_DISTANCE);
  // Each mark blocks at most two positions.
  const steps = [...marks, ...marks].flatMap((_, i) => {
    return [start + (i + 1) * STEP, start - (i + 1) * STEP];
  });
  return [start, ...steps].find(isFree) ?? start;
}

/**
 * Labels the marks with their claims' names. Starts with the last mark, which has the fewest
 * options.
 */
function addLabels(drawing: Drawing, marks: readonly VerdictMark[]): VerdictMark[] {
  const { plot } = drawing;
  const free = new LabelPlacer({ ...plot.area, top: plot.area.bottom + 2, bottom: plot.height });
  for (const mark of marks) free.block(boxAround(mark, STEP, STEP));
  const named = marks.toReversed().map((mark) => {
    const others = marks.filter((other) => other !== mark);
    return { ...mark, label: placeLabel(drawing, free, mark, others) };
  });
  return named.toReversed();
}

/**
 * Places a mark's label. Above a distant mark, the label would seem to belong to that mark, so it
 * is shortened to its first claim name instead. As a last resort, such as at the end of the axis,
 * the label may go above a neighbouring mark.
 */
function placeLabel(
  drawing: Drawing,
  free: LabelPlacer,
  mark: VerdictMark,
  others: readonly VerdictMark[],
): Label | null {
  const [first = '', ...more] = mark.titles;
  const texts = more.length > 0 ? [mark.words, `${first} +${more.length}`] : [mark.words];
  const distant = others.filter(({ x }) => Math.abs(x - mark.x) > NEIGHBOUR_DISTANCE);
  return findFirst([others, distant], (avoided) =>
    findFirst(texts, (text) => tryLabel(drawing, free, { ...mark, words: text }, avoided)),
  );
}

/** Tries beside the mark, then above it, then any free space in the plot area. */
function tryLabel(
  { placer }: Drawing,
  free: LabelPlacer,
  mark: VerdictMark,
  avoided: readonly VerdictMark[],
): Label | null {
  const { x, y, words } = mark;
  const beside: LabelAnchor[] = [
    { x: x + 11, y: y - 3, align: 'left' },
    { x: x - 11, y: y - 3, align: 'right' },
  ];
  const isClear = (spot: LabelAnchor): boolean =>
    !avoided.some((other) => isOver(other, words, spot));
  const near = [...beside, ...anchorsAbove(mark, words, ROW_HEIGHT)].filter(isClear);
  const high = [ROW_HEIGHT, 2 * ROW_HEIGHT]
    .flatMap((up) => anchorsAbove(mark, words, up))
    .filter(isClear);
  return (
    findFirst(near, (spot) => free.place(words, 'words', spot)) ??
    findFirst([...beside.filter(isClear), ...high], (spot) => placer.place(words, 'words', spot))
  );
}

/** True if a label at this anchor overlaps the mark horizontally, in any row. */
function isOver({ x }: VerdictMark, words: string, spot: LabelAnchor): boolean {
  const { left, right } = labelBox(words, 'words', spot);
  return left < x + MARK_RADIUS - PADDING && right > x - MARK_RADIUS + PADDING;
}

/**
 * Returns anchors above the mark, from right-aligned to left-aligned. A label that must end at the
 * mark is right-aligned. Text width is only an estimate, so a left-aligned label could end early,
 * above a neighbouring mark.
 */
function anchorsAbove({ x, y }: VerdictMark, text: string, up: number): LabelAnchor[] {
  const inset = MARK_RADIUS - 2;
  const slack = textWidth(text, 'words') - 2 * inset;
  const row = y - up;
  const partly = (fraction: number): LabelAnchor => {
    return { x: x - inset - fraction * slack, y: row, align: 'left' };
  };
  return [
    { x: x + inset, y: row, align: 'right' },
    partly(0.75),
    { x, y: row, align: 'center' },
    partly(0.25),
    { x: x - inset, y: row, align: 'left' },
  ];
}

/** Returns the last witness event of each verdict with this tone. */
function lastWitnessEvents(
  trace: Trace,
  verdicts: readonly DisplayVerdict[],
  tone: Tone,
): readonly number[] {
  const members = verdicts.filter((verdict) => verdict.tone === tone);
  return members.map((verdict) => findMarkedEvent(trace, verdict));
}
