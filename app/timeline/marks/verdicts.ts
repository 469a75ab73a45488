/**
 * Verdict marks on the axis, at the last event of each witness. Verdicts with the same tone and
 * position share one mark with all their names. Different tones get marks side by side.
 *
 *       silent conflict            the second row of names
 *     ──────────────▲● store is linearizable ──── axis
 */
import { markWords } from '../../words/claim-words.ts';
import { isMarked, type Tone, type ToldVerdict } from '../../words/tone.ts';
import type { Drawing } from '../sheet/drawing.ts';
import { boxAbout, distance, type Label, type Point } from '../../canvas/geometry.ts';
import { firstOf, levelBox, Room, widthOf, type Spot } from '../../canvas/room.ts';
import { boxPath, discPath, type LegendEntry } from '../sheet/legend-entry.ts';
import type { VerdictMark } from '../sheet/foot.ts';

export interface Verdicts {
  readonly verdicts: readonly VerdictMark[];
}

export const verdicts = {
  layOut(drawing: Drawing): readonly VerdictMark[] {
    if (drawing.furniture === 'bare') return [];
    const marks: VerdictMark[] = [];
    for (const spot of spotsOf(drawing)) {
      const x = asideOf(drawing, marks, spot.x);
      marks.push(markOf(drawing, spot, x));
    }
    return nameVerdicts(
      drawing,
      marks.sort((a, b) => a.x - b.x),
    );
  },

  markAt({ verdicts }: Verdicts, point: Point): VerdictMark | null {
    return verdicts.find((mark) => distance(mark, point) < FINGER) ?? null;
  },

  legend: [
    {
      kind: 'violated',
      label: 'violated',
      swatch: [{ path: 'M13 2l6 10H7z', color: 'bad', fill: 'bad' }],
      isPresent: ({ verdicts }) => verdicts.some(({ tone }) => tone === 'violated'),
      findEvents: (_survey, { verdicts }) => lastShown(verdicts, 'violated'),
    },
    {
      kind: 'undecided',
      label: 'verdict unknown',
      swatch: [{ path: 'M13 2l6 10H7z', color: 'unknown' }],
      isPresent: ({ verdicts }) => verdicts.some(({ tone }) => tone === 'unknown'),
      findEvents: (_survey, { verdicts }) => lastShown(verdicts, 'unknown'),
    },
    {
      kind: 'noticed',
      label: 'conflict noticed',
      swatch: [{ path: 'M13 1l6 6-6 6-6-6z', color: 'unknown', fill: 'unknown' }],
      isPresent: ({ verdicts }) => verdicts.some(({ tone }) => tone === 'noticed'),
      findEvents: (_survey, { verdicts }) => lastShown(verdicts, 'noticed'),
    },
    {
      kind: 'refused',
      label: 'conflict rejected',
      swatch: [{ path: boxPath(8, 2, [10, 10]), color: 'fail', fill: 'fail' }],
      isPresent: ({ verdicts }) => verdicts.some(({ tone }) => tone === 'refused'),
      findEvents: (_survey, { verdicts }) => lastShown(verdicts, 'refused'),
    },
    {
      kind: 'observed',
      label: 'observed',
      swatch: [{ path: 'M13 1l6 6-6 6-6-6z', color: 'unknown', fill: 'unknown' }],
      isPresent: ({ verdicts }) => verdicts.some(({ tone }) => tone === 'observed'),
      findEvents: (_survey, { verdicts }) => lastShown(verdicts, 'observed'),
    },
    {
      kind: 'holds',
      label: 'holds',
      swatch: [{ path: discPath(13, 4), color: 'ok', fill: 'ok' }],
      isPresent: ({ verdicts }) => verdicts.some(({ tone }) => tone === 'holds'),
      findEvents: (_survey, { verdicts }) => lastShown(verdicts, 'holds'),
    },
  ] satisfies readonly LegendEntry<Verdicts>[],
};

/** Distance between marks that share a position. */
const STEP = 14;

/** Marks within this distance count as neighbours. */
const NEIGHBOUR = 1.5 * STEP;

/** Minimum distance at which two marks do not overlap. */
const APART = 12;

/** Height of a row of labels. Rows stack upwards from the marks. */
const ROW = 17;

/** Half the width of a mark. */
const REACH = 7;

/** Hit radius. A finger is wider than a mark. */
const FINGER = 11;

/** Horizontal padding of a label, which a neighbouring mark may overlap. */
const PADDING = 2;

/** Verdicts with the same tone and position. */
interface VerdictSpot {
  readonly x: number;
  readonly members: ToldVerdict[];
}

/** Groups the visible verdicts that get a mark. */
function spotsOf({ verdicts, traceIndex, plot }: Drawing): VerdictSpot[] {
  const spots: VerdictSpot[] = [];
  for (const verdict of verdicts.filter(isMarked)) {
    const shown = Math.max(-1, ...verdict.witness);
    const at = shown < 0 ? traceIndex.trace.ends : traceIndex.trace.at(shown);
    if (at < plot.visible.from || at > plot.visible.until) continue;
    const x = plot.x(at);
    const same = spots.find(({ x: other, members: [first] }) => {
      return Math.abs(other - x) < STEP && first?.tone === verdict.tone;
    });
    if (same) same.members.push(verdict);
    else spots.push({ x, members: [verdict] });
  }
  return spots;
}

function markOf({ plot }: Drawing, { members }: VerdictSpot, x: number): VerdictMark {
  const { claim = '', tone = 'holds' } = members[0] ?? {};
  const words = members.map(markWords).join(' · ');
  const sentence = members.map((verdict) => verdict.sentence).join(' ');
  const label = null;
  return { claim, tone, words, sentence, x, label, y: (plot.axis ?? plot.height) - 8 };
}

/** Returns the nearest free x on the axis. */
function asideOf({ plot }: Drawing, marks: readonly VerdictMark[], x: number): number {
  const { left, right } = plot.area;
  const start = Math.max(left + REACH, Math.min(right - REACH, x));
  const isFree = (place: number): boolean =>
    left + REACH <= place &&
    place <= right - REACH &&
    marks.every((other) => Math.abs(other.x - place) >= APART);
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
function nameVerdicts(drawing: Drawing, marks: readonly VerdictMark[]): VerdictMark[] {
  const { plot } = drawing;
  const free = new Room({ ...plot.area, top: plot.area.bottom, bottom: plot.height });
  for (const mark of marks) free.block(boxAbout(mark, STEP, STEP));
  const named = marks.toReversed().map((mark) => {
    const others = marks.filter((other) => other !== mark);
    return { ...mark, label: nameOf(drawing, free, mark, others) };
  });
  return named.toReversed();
}

/**
 * Places a mark's label. It never goes above a distant mark, whose name it would seem to be, and is
 * shortened to the first name instead. As a last resort, such as at the end of the axis, it may go
 * above a neighbouring mark.
 */
function nameOf(
  drawing: Drawing,
  free: Room,
  mark: VerdictMark,
  others: readonly VerdictMark[],
): Label | null {
  const [first = '', ...more] = mark.words.split(' · ');
  const texts = more.length > 0 ? [mark.words, `${first} +${more.length}`] : [mark.words];
  const afar = others.filter(({ x }) => Math.abs(x - mark.x) > NEIGHBOUR);
  return firstOf([others, afar], (shunned) =>
    firstOf(texts, (text) => placeOf(drawing, free, { ...mark, words: text }, shunned)),
  );
}

/** Tries beside the mark, then above it, then any free space in the plot area. */
function placeOf(
  { placer }: Drawing,
  free: Room,
  mark: VerdictMark,
  shunned: readonly VerdictMark[],
): Label | null {
  const { x, y, words } = mark;
  const beside: Spot[] = [
    { x: x + 11, y, align: 'left' },
    { x: x - 11, y, align: 'right' },
  ];
  const isClear = (spot: Spot): boolean => !shunned.some((other) => isOver(other, words, spot));
  const near = [...beside, ...over(mark, words, ROW)].filter(isClear);
  const high = [ROW, 2 * ROW].flatMap((up) => over(mark, words, up)).filter(isClear);
  return (
    firstOf(near, (spot) => free.place(words, 'words', spot)) ??
    firstOf(high, (spot) => placer.place(words, 'words', spot))
  );
}

/** True if a label at this anchor overlaps the mark horizontally, in any row. */
function isOver({ x }: VerdictMark, words: string, spot: Spot): boolean {
  const { left, right } = levelBox(words, 'words', spot);
  return left < x + REACH - PADDING && right > x - REACH + PADDING;
}

/**
 * Returns anchors above the mark, from right-aligned to left-aligned. Text width is an estimate, so
 * a label that must end at the mark is right-aligned. Otherwise it could end early, above a
 * neighbour.
 */
function over({ x, y }: VerdictMark, text: string, up: number): Spot[] {
  const inset = REACH - 2;
  const slack = widthOf(text, 'words') - 2 * inset;
  const row = y - up;
  const partly = (share: number): Spot => {
    return { x: x - inset - share * slack, y: row, align: 'left' };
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
function lastShown(verdicts: readonly ToldVerdict[], tone: Tone): readonly number[] {
  const told = verdicts.filter((verdict) => verdict.tone === tone);
  return told.map(({ witness }) => Math.max(-1, ...witness));
}
