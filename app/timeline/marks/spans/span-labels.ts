/**
 * Span labels. A bar has its name and duration inside it, or else beside it. Neighbours that have
 * one name and no room share a label, such as "13 × GetDriver".
 */
import { getKnownDuration } from '../../../model/text/trace-time.ts';
import type { Box, Label } from '../../../model/canvas/geometry.ts';
import {
  findFirst,
  FONT_SIZE,
  measureEms,
  CHARACTER_WIDTH,
} from '../../../model/canvas/label-placer.ts';
import type { LabelAnchor } from '../../../model/canvas/label-placer.ts';
import { hasFailed } from '../../../model/trace-index/spans/span-tree.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { PITCH, type SpanBox } from './span-rows.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import { shorten } from '../../../model/text/shorten.ts';

const PADDING = 4;
/** Room for the mark of a moved span. */
const MOVED_INDENT = 7;
const MAX_NAME = 60;
/** The least characters that a cut name keeps: at all, and to make room for the duration. */
const MIN_NAME = { alone: 3, timed: 20 } as const;
/** A name without a short ending keeps its start, if this many characters fit. */
const MIN_START = 6;
/** A name is cut before a word, or before a segment of a path. */
const WORD_START = /(?<=[ .])[^ ./]|(?<=.)\//g;

/** Returns the label of each box of one row that has room for one. */
export function labelSpans(drawing: Drawing, boxes: readonly SpanBox[]): Map<SpanBox, Label> {
  const labels = new Map<SpanBox, Label>();
  const runs: SpanBox[][] = [];
  const tall = boxes.filter(({ top, bottom }) => bottom - top >= (PITCH.labelled * 7) / 8 - 0.1);
  for (const box of tall.sort((a, b) => a.top - b.top || a.left - b.left)) {
    const last = runs.at(-1)?.at(-1);
    const isNext = last?.top === box.top && box.left - last.right < 3 * FONT_SIZE;
    if (isNext && getName(drawing, last) === getName(drawing, box)) runs.at(-1)!.push(box);
    else runs.push([box]);
  }
  for (const run of runs) {
    for (const box of run) {
      const label = placeOwnLabel(drawing, box, run.length === 1);
      if (label) labels.set(box, label);
    }
    const bare = run.find((box) => !labels.has(box));
    if (!bare || run.length === 1) continue;
    const extent = { ...bare, left: run[0]!.left, right: run.at(-1)!.right };
    const label = placeBeside(drawing, extent, `${run.length} × ${getName(drawing, bare)}`);
    if (label) labels.set(bare, label);
  }
  return labels;
}

function getName({ traceIndex }: Drawing, { span }: SpanBox): string {
  return shorten(traceIndex.spans.operations[span]?.name ?? '', MAX_NAME);
}

function placeOwnLabel(drawing: Drawing, box: SpanBox, isAlone: boolean): Label | null {
  const { traceIndex, plot } = drawing;
  const operation = traceIndex.spans.operations[box.span]!;
  const isMoved = Boolean(traceIndex.trace.data.annotations?.moved[operation.begun]);
  const x = Math.max(box.left + (isMoved ? MOVED_INDENT : 0), plot.area.left) + PADDING;
  const width = Math.min(box.right, plot.area.right) - x - PADDING / 2;
  if (width < FONT_SIZE && !isAlone) return null;
  const name = getName(drawing, box);
  const length = getKnownDuration(traceIndex.trace, operation);
  const duration = length === null ? 'no duration' : formatRoundedTime(length);
  const failed = hasFailed(traceIndex, box.span) ? 'failed' : '';
  const folded = box.folded > 0 ? `+${box.folded}` : '';
  const join = (...parts: string[]): string => parts.filter(Boolean).join('  ');
  const inside = (text: string): Label | null =>
    text !== '' && measureEms(text) * FONT_SIZE <= width
      ? { text, x, y: (box.top + box.bottom) / 2 + 0.5, align: 'left' }
      : null;
  // Names are often paths, which differ at their ends.
  const cut = (rest: string, least: number): Label | null => {
    const starts = Array.from(name.matchAll(WORD_START), ({ index }) => index);
    const endings = starts
      .map((start) => name.slice(start))
      .filter(({ length }) => length >= least);
    return findFirst(endings, (ending) => inside(join(`…${ending}`, rest)));
  };
  const room = Math.floor(width / CHARACTER_WIDTH);
  const whole = join(name, failed, duration, folded);
  return (
    inside(whole) ??
    cut(join(failed, duration, folded), MIN_NAME.timed) ??
    inside(join(name, failed, folded)) ??
    (isAlone ? placeBeside(drawing, box, whole) : null) ??
    cut(join(failed, folded), MIN_NAME.alone) ??
    inside(failed || folded || (room >= MIN_START ? shorten(name, room) : ''))
  );
}

function placeBeside({ placer }: Drawing, box: Box, text: string): Label | null {
  const y = (box.top + box.bottom) / 2 + 0.5;
  const spots: LabelAnchor[] = [
    { x: box.right + PADDING + 1, y, align: 'left' },
    { x: box.left - PADDING - 1, y, align: 'right' },
  ];
  return findFirst(spots, (spot) => placer.place(text, 'words', spot));
}
