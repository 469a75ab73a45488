/** The marks of an arranged diagram: its dots, arrows, cuts and labels. */
import { getItem } from '../../../../../sim-core/base/checked.ts';
import type { Diagram } from '../../../../../sim-core/sketches/notation/diagram.ts';
import { distance, towards, type Polyline } from '../../../../model/canvas/geometry.ts';
import type { ArrowMark } from '../../../../timeline/marks/placement/arrow-layout.ts';
import type { DotMark } from '../../../../timeline/marks/dots.ts';
import { STYLES } from '../../../../timeline/marks/protocol/annotation-styles.ts';
import type { AnnotationStyle } from '../../../../timeline/marks/protocol/annotation-styles.ts';
import type { AnnotationMark } from '../../../../timeline/marks/protocol/annotations.ts';
import { DOT_RADIUS, PLAIN_ARROW } from '../scene/scene.ts';
import type { Arrangement } from './arrange.ts';
import type { Highlights } from './highlights.ts';
import { FAULT } from './labels.ts';
import type { Line } from './lines.ts';

export interface DrawnDiagram {
  readonly diagram: Diagram;
  readonly arrangement: Arrangement;
  /** The index in the trace of each event. */
  readonly entries: readonly number[];
  readonly highlights: Highlights;
  readonly showsStamps: boolean;
}

export function layOutDots({ diagram, arrangement: { xs, ys }, entries }: DrawnDiagram): DotMark[] {
  return diagram.events.map(({ process }, event) => ({
    x: getItem(xs, event),
    y: getItem(ys, process),
    events: [getItem(entries, event)],
    ...DOT,
  }));
}

export function layOutArrows(drawn: DrawnDiagram): ArrowMark[] {
  const { diagram, arrangement, entries, highlights } = drawn;
  return diagram.messages.map((message, index) => {
    const { send, receive } = message;
    const path = getItem(listPaths(arrangement, 'message', index), 0);
    const isLit = highlights.messages?.includes(message);
    return {
      ...PLAIN_ARROW,
      message: index,
      sent: getItem(entries, send),
      until: receive === null ? -1 : getItem(entries, receive),
      points: receive === null ? path : stopBeforeDot(path),
      end: receive === null ? 'underway' : 'head',
      weight: isLit === undefined ? 'plain' : isLit ? 'lit' : 'dim',
      label: arrangement.captions.messages.get(index)?.labels[0] ?? null,
    };
  });
}

export function layOutAnnotations(drawn: DrawnDiagram): AnnotationMark[] {
  return [...highlightCrossings(drawn), ...layOutCuts(drawn), ...layOutTags(drawn)];
}

const DOT = {
  shape: 'event',
  weight: 'plain',
  idle: false,
  differs: false,
  isDrawn: true,
} as const;

const ANNOTATION = { event: -1, paths: [], boxes: [], label: null, weight: 'plain' } as const;

/** Cuts differ in their dashes too, because a worksheet may have no colour. */
const CUT_COLOURS = ['term3', 'unknown', 'soft', 'term5', 'term1'] as const;
const CUT_DASHES = [[], [9, 4], [2.5, 3.5], [11, 3, 2.5, 3]] as const;
const STAMP_STYLE: AnnotationStyle = { ...STYLES.value, text: 'term2', face: 'words' };

function highlightCrossings({ diagram, arrangement, highlights }: DrawnDiagram): AnnotationMark[] {
  const { inFlight: forwards, backwards } = highlights;
  return (['forwards', 'backwards'] as const).flatMap((kind) =>
    ({ forwards, backwards })[kind].map((message) => {
      const paths = listPaths(arrangement, 'message', diagram.messages.indexOf(message));
      return { ...ANNOTATION, kind, paths };
    }),
  );
}

function layOutCuts({ diagram, arrangement, highlights }: DrawnDiagram): AnnotationMark[] {
  return diagram.cuts.map((_, cut) => {
    const color = getItem(CUT_COLOURS, cut % CUT_COLOURS.length);
    const dash = getItem<readonly number[]>(CUT_DASHES, cut % CUT_DASHES.length);
    // One path keeps the dashes even.
    const parts = listPaths(arrangement, 'cut', cut).sort((a, b) => a[0]!.y - b[0]!.y);
    return {
      ...ANNOTATION,
      kind: 'cut',
      paths: [parts.flat()],
      label: getItem(getItem(arrangement.captions.cuts, cut).labels, 0),
      weight: (highlights.cut ?? cut) === cut ? 'plain' : 'dim',
      style: { ...STYLES.cut, color, dash, face: 'value' },
    };
  });
}

function layOutTags({ diagram, arrangement, showsStamps }: DrawnDiagram): AnnotationMark[] {
  return diagram.events.flatMap(({ isNamed }, event) => {
    const { labels, cost } = getItem(arrangement.captions.tags, event);
    // An outline doubles the work of drawing a text, and only one over a line needs it.
    const halo = cost >= FAULT ? 'paper' : null;
    return labels.flatMap((label, line): AnnotationMark[] => {
      const isStamp = line > 0 || !isNamed;
      const style: AnnotationStyle = { ...(isStamp ? STAMP_STYLE : STYLES.value), halo };
      return isStamp && !showsStamps ? [] : [{ ...ANNOTATION, kind: 'value', label, style }];
    });
  });
}

function stopBeforeDot(path: Polyline): Polyline {
  const tip = path.at(-1)!;
  const away = DOT_RADIUS + 1.5;
  const rest = path.filter((point) => distance(point, tip) > away + 1);
  return [...rest, towards(tip, rest.at(-1)!, away)];
}

function listPaths({ lines }: Arrangement, kind: Line['kind'], index: number): Polyline[] {
  return lines.filter((one) => one.kind === kind && one.index === index).map(({ path }) => path);
}
