/** The marks, notes and errors of a user's protocol, as a few words beside their lanes. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { shorten } from '../../../../sim-core/conventions/packed.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { drawLabel, type Brush } from '../../../model/canvas/brush.ts';
import { OPACITY, type Emphasis } from '../../../model/canvas/emphasis.ts';
import type { Label, Point } from '../../../model/canvas/geometry.ts';
import { findFirst } from '../../../model/canvas/label-placer.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { getDrawings } from '../../../model/trace-index/drawings.ts';
import { isCrossed } from '../placement/clear-spots.ts';
import { getEmphasis, type Drawing } from '../../plot/drawing.ts';
import { eventsOfKind } from '../dots.ts';

export interface NoteMark {
  readonly label: Label;
  readonly color: 'bad' | 'ink' | 'soft';
  readonly weight: Emphasis;
}

const MAX_NOTES = 60;
const MAX_LENGTH = 32;
/** Distances from the lane's edge to a label's centre, in pixels. A negative one is above it. */
const OFFSETS = [-11, 11, -25, 25];

const ALIGNS = ['center', 'left', 'right'] as const;

const cache = new WeakMap<Trace, readonly number[]>();

export const notes = {
  /** A label with no free place is omitted. The table of events has them all. */
  layOut(drawing: Drawing): readonly NoteMark[] {
    const { traceIndex, plot, placer, furniture } = drawing;
    const { trace } = traceIndex;
    if (!trace.data.guide?.words?.isLiteral || furniture === 'bare') return [];
    // Errors and marks choose their places first.
    const inView = memoize(cache, trace, () => [
      ...[...eventsOfKind(trace, 'fact')].filter((event) => trace.type(event) !== 'drawn'),
      ...eventsOfKind(trace, 'note'),
    ]).filter((event) => plot.xOf(event) >= plot.area.left && plot.xOf(event) <= plot.area.right);
    const shown = inView.filter((event) => isShown(drawing, event));
    return shown.slice(0, MAX_NOTES).flatMap((event) => {
      const row = plot.rowOf(event);
      if (!row || row.folded) return [];
      const [text, color] = describeNote(trace.event(event));
      const spots = OFFSETS.flatMap((offset) => {
        const place = { x: plot.xOf(event), y: row.y + Math.sign(offset) * row.half + offset };
        const brief = shorten(text, MAX_LENGTH);
        if (trace.type(event) === 'marked') return listMarkSpots(brief, place);
        return ALIGNS.map((align): Label => ({ text: brief, ...place, align }));
      });
      const clear = spots.filter((spot) => !isCrossed(drawing, spot, 'words'));
      const label = findFirst([...clear, ...spots], (spot) =>
        placer.place(spot.text, 'words', spot),
      );
      return label ? { label, color, weight: getEmphasis(drawing, event) } : [];
    });
  },

  paint(brush: Brush, { notes }: { readonly notes: readonly NoteMark[] }, palette: Palette): void {
    for (const { label, color, weight } of notes) {
      brush.globalAlpha = OPACITY[weight];
      drawLabel(brush, label, { face: 'words', color: palette[color], halo: palette.paper });
    }
    brush.globalAlpha = 1;
  },
};

/** A figure omits automatic notes. It also omits marks if the protocol draws its own labels. */
function isShown(drawing: Drawing, event: number): boolean {
  const { traceIndex, plot, options, showsAll, selection } = drawing;
  const { trace } = traceIndex;
  const isFigure = plot.isLive
    ? getDrawings(trace).isAuthored
    : plot.timeScale.axis === 'story' || options?.axis === 'physical';
  if (!isFigure || showsAll || event === selection) return true;
  if (trace.kind(event) === 'note') return trace.why(event) === '';
  return trace.type(event) !== 'marked' || !getDrawings(trace).isAuthored;
}

const DIAMOND_HALF = 6;

/** The diamond stands at the mark's moment, with the text on either side. */
function listMarkSpots(text: string, { x, y }: Point): Label[] {
  return [
    { text: `◆ ${text}`, x: x - DIAMOND_HALF, y, align: 'left' },
    { text: `${text} ◆`, x: x + DIAMOND_HALF, y, align: 'right' },
  ];
}

function describeNote({ kind, type, data }: TraceEvent): readonly [string, NoteMark['color']] {
  const { label, error } = getFields(data);
  if (kind === 'note') return [String(data), 'soft'];
  return type === 'failed' ? [String(error), 'bad'] : [String(label), 'ink'];
}
