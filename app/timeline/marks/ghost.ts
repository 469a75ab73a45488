/**
 * Overlay of the previous run. After a user's edit, it shows the events that no longer happen, at
 * their original rows and times, until it is dismissed. It is only for comparison and is not
 * hit-tested.
 */
import { parsePlace } from '../../../sim-core/trace/places.ts';
import { once } from '../../page/once.ts';
import { surveyOf, type Survey } from '../../survey/survey.ts';
import { headAt, type ArrowPath } from './arrow-path.ts';
import { fillPath, strokeBox, strokePath, type Brush } from '../../canvas/brush.ts';
import type { Drawing, Ghost } from '../sheet/drawing.ts';
import { clipX, line, towards } from '../../canvas/geometry.ts';
import type { Box, Polyline, Point } from '../../canvas/geometry.ts';
import { after, before } from '../../axis/intervals.ts';
import type { LegendEntry } from '../sheet/legend-entry.ts';
import type { Palette } from '../../canvas/palette.ts';
import { barBox, type Row, type Sheet } from '../sheet/sheet.ts';
import { strandOf } from '../../survey/strands.ts';

export interface GhostMark {
  readonly arrows: readonly Pick<ArrowPath, 'points' | 'end'>[];
  readonly bars: readonly Box[];
  readonly dots: readonly Point[];
}

interface Ghosts {
  readonly ghost: GhostMark | null;
}

export const ghost = {
  layOut({ previousRun, plot }: Drawing): GhostMark | null {
    if (!previousRun) return null;
    const look = new Before(surveyOf(previousRun.trace, previousRun.spans), plot, previousRun);
    const mark = { arrows: look.arrows(), bars: look.bars(), dots: look.dots() };
    return mark.arrows.length + mark.bars.length + mark.dots.length > 0 ? mark : null;
  },

  /** Paints outlines only, beneath the current run's marks. */
  paint(brush: Brush, { ghost }: Ghosts, palette: Palette): void {
    if (!ghost) return;
    const pen = { color: palette.faint, width: 1.2, dash: LOOK.dash };
    brush.globalAlpha = LOOK.alpha;
    for (const bar of ghost.bars) strokeBox(brush, bar, pen, 5);
    for (const { points, end } of ghost.arrows) {
      strokePath(brush, points, pen);
      const [from, tip] = [points.at(-2), points.at(-1)];
      if (from && tip && end === 'head') fillPath(brush, headAt(from, tip, 7), palette.faint);
      else if (tip && end === 'lost') paintLoss(brush, tip, palette);
    }
    brush.strokeStyle = palette.faint;
    brush.lineWidth = 1.2;
    brush.setLineDash([]);
    for (const { x, y } of ghost.dots) {
      brush.beginPath();
      brush.arc(x, y, 3, 0, 2 * Math.PI);
      brush.stroke();
    }
    brush.globalAlpha = 1;
  },

  legend: [
    {
      kind: 'ghost',
      label: 'previous run',
      swatch: [{ path: 'M1 11L21 3M21 3l-4 0m4 0l-3 3', color: 'faint', dash: '2 2' }],
      isPresent: ({ ghost }) => ghost !== null,
    },
  ] satisfies readonly LegendEntry<Ghosts>[],
};

/** Maximum number of arrows and of bars. The longest are kept. */
const MOST = 250;
/** Fraction of the path that is drawn for a lost message. */
const LOST_AT = 0.82;

const MOST_DOTS = 1000;

interface Gone {
  readonly events: Uint32Array;
  readonly times: Float64Array;
}

const known = new WeakMap<Ghost, Gone>();

/** Returns the events with dots that no longer happen, in order. Cached per previous run. */
function goneOf(ghost: Ghost, { tracks, trace }: Survey): Gone {
  return once(known, ghost, () => {
    const isGone = (event: number): boolean => ghost.differs[event] === 1;
    const events = Uint32Array.from(tracks.flatMap((track) => [...track.events.filter(isGone)]));
    events.sort();
    return { events, times: Float64Array.from(events, (event) => trace.at(event)) };
  });
}

/** Lays out the previous run on the current run's plot. */
class Before {
  private readonly rows = new Map<number, Row | null>();

  constructor(
    private readonly survey: Survey,
    private readonly sheet: Sheet,
    private readonly ghost: Ghost,
  ) {}

  arrows(): GhostMark['arrows'] {
    const { survey, sheet } = this;
    const { trace, spans, messages } = survey;
    const { left, right } = sheet.area;
    return messages.longest(sheet.visible, MOST).flatMap((number) => {
      const journey = spans.messages[number];
      if (!journey || !(this.isRemoved(journey.from) || this.isRemoved(journey.until))) return [];
      const { sent, until, fate } = journey;
      const from = this.pointOf(sent);
      const peer = this.rowAt(trace.data.peer[sent] ?? -1);
      if (!from || !peer) return [];
      const end = { x: sheet.x(until < 0 ? trace.ends : trace.at(until)), y: peer.y };
      const share = fate === 'delivered' ? 1 : LOST_AT;
      const tip = { x: end.x, y: from.y + (end.y - from.y) * share };
      const points: Polyline = clipX([towards(from, tip, 4), tip], left - 30, right + 30);
      return points.length < 2 ? [] : [{ points, end: fate === 'delivered' ? 'head' : fate }];
    });
  }

  bars(): readonly Box[] {
    const { survey, sheet } = this;
    const { trace, spans, operations, rows } = survey;
    return operations.longest(sheet.visible, MOST).flatMap((number) => {
      const operation = spans.operations[number];
      if (!operation || !(this.isRemoved(operation.begun) || this.isRemoved(operation.ended)))
        return [];
      const row = this.rowAt(trace.data.place[operation.begun] ?? -1);
      if (!row || row.bars === 0) return [];
      const left = sheet.x(trace.at(operation.begun));
      const right = sheet.x(operation.ended < 0 ? trace.ends : trace.at(operation.ended));
      const storey = Math.min(rows[number] ?? 0, row.bars - 1);
      return [{ left, right: Math.max(right, left + 2), ...barBox(sheet, row, storey) }];
    });
  }

  dots(): GhostMark['dots'] {
    const { survey, sheet, ghost } = this;
    const { from, until } = sheet.visible;
    const { events, times } = goneOf(ghost, survey);
    const [first, end] = [before(times, from), after(times, until)];
    const gone = events.subarray(first, Math.min(end, first + MOST_DOTS));
    return [...gone].flatMap((event) => this.pointOf(event) ?? []);
  }

  private isRemoved(event: number): boolean {
    return event >= 0 && this.ghost.differs[event] === 1;
  }

  private pointOf(event: number) {
    const { trace } = this.survey;
    const row = this.rowAt(trace.data.place[event] ?? -1);
    return row ? { x: this.sheet.x(trace.at(event)), y: row.y } : null;
  }

  /**
   * Finds the row for a place in the previous trace. Both runs have the same nodes in the same
   * order.
   */
  private rowAt(place: number): Row | null {
    return once(this.rows, place, () => this.rowOfPlace(place));
  }

  private rowOfPlace(place: number): Row | null {
    const { node, part } = parsePlace(this.survey.trace.data.places[place] ?? '');
    const info = this.survey.trace.nodes.find(({ name }) => name === node);
    const strand = info ? strandOf(info, part) : null;
    const rows = this.sheet.rows.filter(({ name }) => name === node);
    return rows.find((row) => row.strand === strand) ?? rows[0] ?? null;
  }
}

const LOOK = { alpha: 0.6, dash: [2, 3] } as const;

function paintLoss(brush: Brush, { x, y }: Point, palette: Palette): void {
  const pen = { color: palette.faint, width: 1.4 };
  for (const rise of [3.5, -3.5]) {
    strokePath(brush, line(x - 3.5, y - rise, x + 3.5, y + rise), pen);
  }
}
