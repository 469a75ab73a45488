/** Legend model. It lists only the visible kinds of mark, and finds the next mark of each kind. */
import type { LegendEntry } from './plot/legend-entry.ts';
import type { DisplayState } from './plot/drawing.ts';
import { MARKS, type Scene } from './scene.ts';
import type { TraceIndex } from '../model/trace-index/trace-index.ts';
import type { Tone } from '../model/text/tone.ts';

export interface LegendItem extends LegendEntry<Scene> {
  readonly tone: Tone | null;
  /** False for a mark that has a label of its own, which the strip omits. */
  readonly isInStrip: boolean;
}

/**
 * Legend order. Highlights come first, because the last entries are cut off when space is short.
 * Kinds not listed here follow in the order of `MARKS`.
 */
export const LEGEND_ORDER: readonly string[] = [
  'lasso',
  'races',
  'cycle',
  'selection',
  'past',
  'future',
  'order',
  'stuck',
  'causes',
  'differs',
  'previousRun',
  'requestPath',
  'batch',
  'again',
  'recalled',
  'held',
  'byViewer',
  'leads',
  'stands',
  'follows',
  ...MARKS.annotations.legend.map(({ kind }) => kind),
  ...MARKS.overview.legend.map(({ kind }) => kind),
  'request',
  'reply',
  'lost',
  'dropped',
  'reset',
  'reconnect',
  'work',
  'inbox',
  'copy',
  'foldedWait',
  'aside',
  'delayed',
  'violated',
  'undecided',
  'noticed',
  'refused',
  'observed',
  'compressed',
  'wall',
  'cut',
  'crash',
  'restart',
  'paused',
  'change',
  'command',
  'fault',
  'ok',
  'fail',
  'unknown',
  'blocked',
  'holds',
  'shares',
  'queue',
  'lease',
  'round',
  'unanswered',
  'step',
  'timer',
];

/** The list grows when the marks of recordings are installed. */
export function listEntries(): readonly LegendEntry<Scene>[] {
  return Object.values(MARKS)
    .flatMap((mark): readonly LegendEntry<Scene>[] => ('legend' in mark ? mark.legend : []))
    .sort((a, b) => getRank(a) - getRank(b));
}

/** Returns one legend for several diagrams, with each kind of mark once. */
export function mergeLegends(legends: readonly (readonly LegendItem[])[]): readonly LegendItem[] {
  const items = new Map(legends.flat().map((item) => [item.kind, item]));
  return [...items.values()].sort((a, b) => getRank(a) - getRank(b));
}

function getRank({ kind }: LegendEntry<Scene>): number {
  const index = LEGEND_ORDER.indexOf(kind);
  return index < 0 ? LEGEND_ORDER.length : index;
}

export function buildLegend(scene: Scene): readonly LegendItem[] {
  return listEntries()
    .filter(({ isPresent }) => isPresent(scene))
    .map((entry) => {
      const label = entry.getLabel?.(scene) ?? entry.label;
      return {
        ...entry,
        label,
        isInStrip: !entry.isLabelled?.(scene),
        tone: entry.getTone?.(scene) ?? null,
      };
    });
}

/**
 * Returns the event of the next mark of this kind after the selection, on or off screen. Wraps
 * around at the end. Returns null if there is none.
 */
export function findNextMark(
  traceIndex: TraceIndex,
  display: DisplayState,
  { findEvents }: Pick<LegendItem, 'findEvents'>,
): number | null {
  const from = display.selection ?? -1;
  let first: number | null = null;
  let next: number | null = null;
  for (const event of findEvents?.(traceIndex, display) ?? []) {
    if (event < 0) continue;
    if (first === null || event < first) first = event;
    if (event > from && (next === null || event < next)) next = event;
  }
  return next ?? first;
}
