/** Annotations: what a protocol draws on the diagram with `me.draw`. */
import {
  drawLabel,
  fillBox,
  strokeBox,
  strokePath,
  type Brush,
} from '../../../model/canvas/brush.ts';
import { OPACITY, type Emphasis } from '../../../model/canvas/emphasis.ts';
import { contains, distanceTo, type Point } from '../../../model/canvas/geometry.ts';
import { labelBox } from '../../../model/canvas/label-placer.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { findCrossing, getDrawings, type DrawnItem } from '../../../model/trace-index/drawings.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import { getEmphasis, type Drawing } from '../../plot/drawing.ts';
import type { LegendEntry } from '../../plot/legend-entry.ts';
import { STYLES, type AnnotationStyle } from './annotation-styles.ts';
import type { Annotation } from './annotation.ts';
import { highlightArrows, layOutCut, layOutQuorum } from './cross-annotations.ts';
import { getSpanBox, labelSpan, layOutClock, layOutTag } from './lane-annotations.ts';
import { layOutTraitor } from './lane-annotations.ts';

export interface AnnotationMark extends Annotation {
  readonly weight: Emphasis;
  /** Replaces the style of its kind, such as for one of several cuts. */
  readonly style?: AnnotationStyle;
}

interface AnnotationLayer {
  readonly annotations: readonly AnnotationMark[];
}

/** The shapes whose own text says what they are. */
const NAMED: readonly Annotation['kind'][] = ['flag', 'span', 'request', 'clock', 'traitor'];
const MAX_ITEMS = 200;
/** The order in which shapes choose the places of their text. */
const ORDER = ['clock', 'value', 'flag', 'quorum', 'cut', 'traitor', 'span start'] as const;

export const annotations = {
  layOut(drawing: Drawing): readonly AnnotationMark[] {
    const { traceIndex, plot, placer, omissions, furniture } = drawing;
    const { items, intervals } = getDrawings(traceIndex.trace);
    if (items.length === 0 || furniture === 'bare') return [];
    const numbers = intervals.longest(plot.visible, MAX_ITEMS).sort((a, b) => a - b);
    const visible = numbers.flatMap((number) => items[number] ?? []);
    const select = (shape: string) => visible.filter(({ drawn }) => drawn.shape === shape);
    for (const span of select('span start')) {
      const row = plot.rowOf(span.event);
      if (row && !row.folded) placer.block(getSpanBox(drawing, span, row));
    }
    // The last value is often the one that violates a claim, so later items choose first.
    const marks = ORDER.flatMap((shape) => joinValues(drawing, select(shape)).toReversed()).flatMap(
      (item) => layOutItem(drawing, item) ?? [],
    );
    const tooMany = intervals.count(plot.visible.from, plot.visible.until) - numbers.length;
    const unlabelled = marks.filter(({ label }) => label === null).length;
    omissions.note({ number: tooMany + unlabelled, noun: 'label' });
    return [...highlightArrows(drawing, select('cut')), ...marks].map((mark) => {
      return { ...mark, weight: drawing.cone ? getEmphasis(drawing, mark.event) : 'plain' };
    });
  },

  paint(brush: Brush, { annotations }: AnnotationLayer, palette: Palette): void {
    for (const mark of annotations) {
      if (STYLES[mark.kind].isBehind) paintShapes(brush, mark, palette);
    }
  },

  paintWords(brush: Brush, { annotations }: AnnotationLayer, palette: Palette): void {
    for (const mark of annotations) {
      if (!STYLES[mark.kind].isBehind) paintShapes(brush, mark, palette);
    }
    for (const { kind, label, weight, style = STYLES[kind] } of annotations) {
      const { color, text = color, face = 'words', halo = 'paper' } = style;
      brush.globalAlpha = OPACITY[weight];
      drawLabel(brush, label, { face, color: palette[text], ...(halo && { halo: palette[halo] }) });
      brush.globalAlpha = 1;
    }
  },

  eventAt({ annotations }: AnnotationLayer, point: Point): number | null {
    const hit = annotations.find(({ kind, label, boxes, paths }) => {
      const text = label ? [labelBox(label.text, STYLES[kind].face ?? 'words', label)] : [];
      // A traitor's box is its whole lane, where a click belongs to the plot.
      const areas = kind === 'traitor' ? text : [...text, ...boxes];
      return (
        areas.some((box) => contains(box, point)) ||
        paths.some((path) => distanceTo(path, point) <= 4)
      );
    });
    return hit?.event ?? null;
  },

  legend: Object.entries(STYLES).map(([kind, style]): LegendEntry<AnnotationLayer> => {
    const { legend, swatch, color, fill, width, dash } = style;
    const look = { color, width, ...(fill && { fill }), ...(dash && { dash: dash.join(' ') }) };
    return {
      kind: `drawn ${kind}`,
      label: legend,
      swatch: [{ path: swatch, ...look }],
      isPresent: (scene) => scene.annotations.some((mark) => mark.kind === kind),
      isLabelled: (scene) =>
        scene.annotations.some((mark) => mark.kind === kind && NAMED.includes(kind) && mark.label),
      findEvents: (traceIndex) => findEvents(traceIndex, kind),
    };
  }),
};

function layOutItem(drawing: Drawing, item: DrawnItem): Annotation | null {
  const { drawn, event } = item;
  if (drawn.shape === 'cut') return layOutCut(drawing, item, drawn.name);
  const { plot } = drawing;
  const row = plot.rowOf(event);
  const x = plot.xOf(event);
  const isInView = x >= plot.area.left - 0.5 && x <= plot.area.right + 0.5;
  if (drawn.shape === 'quorum') return isInView ? layOutQuorum(drawing, item, drawn) : null;
  if (!row || row.folded) return null;
  if (drawn.shape === 'traitor') return layOutTraitor(drawing, item, row);
  if (drawn.shape === 'span start') {
    const box = getSpanBox(drawing, item, row);
    const label = labelSpan(drawing, drawn.name, box, row);
    return { kind: drawn.isRequest ? 'request' : 'span', event, paths: [], boxes: [box], label };
  }
  if (!isInView) return null;
  if (drawn.shape === 'clock') return layOutClock(drawing, event, row, drawn);
  return 'text' in drawn ? layOutTag(drawing, event, row, drawn) : null;
}

/**
 * Joins the values that a lane has at one position, such as a receive's and a send's: `3, 4`. Of
 * its clock readings at one position, only the last is kept.
 */
function joinValues({ plot }: Drawing, items: readonly DrawnItem[]): DrawnItem[] {
  const joined = new Map<string | number, DrawnItem>();
  for (const item of items) {
    const { drawn, lane, event } = item;
    const key =
      drawn.shape === 'value' || drawn.shape === 'clock' ? `${lane} ${plot.xOf(event)}` : event;
    const earlier = joined.get(key)?.drawn;
    const text = earlier?.shape === 'value' && 'text' in drawn && `${earlier.text}, ${drawn.text}`;
    joined.set(key, text ? { ...item, drawn: { shape: 'value', text } } : item);
  }
  return [...joined.values()];
}

function paintShapes(brush: Brush, mark: AnnotationMark, palette: Palette): void {
  const { color, fill, width, dash = [] } = mark.style ?? STYLES[mark.kind];
  const pen = { color: palette[color], width, dash };
  brush.globalAlpha = OPACITY[mark.weight];
  for (const path of mark.paths) strokePath(brush, path, pen);
  for (const box of mark.boxes) {
    if (fill) fillBox(brush, box, palette[fill], 2);
    strokeBox(brush, box, pen, 2);
  }
  brush.globalAlpha = 1;
}

function findEvents({ trace, spans }: TraceIndex, kind: string): number[] {
  return getDrawings(trace).items.flatMap((item) => {
    if (('isRequest' in item.drawn ? 'request' : item.drawn.shape).startsWith(kind))
      return [item.event];
    if (item.drawn.shape !== 'cut') return [];
    const crossing = spans.messages.filter((one) => findCrossing(trace, item, one) === kind);
    return crossing.map(({ sent }) => sent);
  });
}
