/** Legend model. It lists only the visible kinds of mark, and finds the next mark of each kind. */
import type { LegendEntry } from './sheet/legend-entry.ts';
import type { Shown } from './sheet/drawing.ts';
import { MARKS, type Scene } from './scene.ts';
import type { Survey } from '../survey/survey.ts';
import type { Tone } from '../words/tone.ts';

export interface LegendItem extends LegendEntry<Scene> {
  readonly tone: Tone | null;
}

/**
 * Legend order. Highlights come first, because the last entries are cut off when space is short.
 * Kinds not listed here follow in the order of `MARKS`.
 */
export const FIRST: readonly string[] = [
  'races',
  'selection',
  'past',
  'future',
  'order',
  'stuck',
  'causes',
  'differs',
  'ghost',
  'requestPath',
  'batch',
  'again',
  'recalled',
  'held',
  'byViewer',
  'leads',
  'stands',
  'follows',
  'request',
  'reply',
  'lost',
  'dropped',
  'copy',
  'idle',
  'aside',
  'delayed',
  'violated',
  'undecided',
  'noticed',
  'refused',
  'observed',
  'wall',
  'crash',
  'restart',
  'paused',
  'reset',
  'reconnect',
  'change',
  'fault',
  'ok',
  'fail',
  'unknown',
  'waiting',
  'blocked',
  'holds',
  'shares',
  'queue',
  'lease',
  'round',
  'unanswered',
  'work',
  'inbox',
  'timer',
];

export const ENTRIES: readonly LegendEntry<Scene>[] = Object.values(MARKS)
  .flatMap((mark): readonly LegendEntry<Scene>[] => ('legend' in mark ? mark.legend : []))
  .sort((a, b) => placeOf(a) - placeOf(b));

function placeOf({ kind }: LegendEntry<Scene>): number {
  const place = FIRST.indexOf(kind);
  return place < 0 ? FIRST.length : place;
}

export function legendOf(scene: Scene): readonly LegendItem[] {
  return ENTRIES.filter(({ isPresent }) => isPresent(scene)).map((entry) => {
    const words = entry.getLabel?.(scene) ?? entry.label;
    return { ...entry, label: words, tone: entry.getTone?.(scene) ?? null };
  });
}

/**
 * Returns the event of the next mark of this kind after the selection, on or off screen. Wraps
 * around at the end. Returns null if there is none.
 */
export function anotherOf(
  survey: Survey,
  shown: Shown,
  { findEvents }: Pick<LegendItem, 'findEvents'>,
): number | null {
  const from = shown.selection ?? -1;
  let first: number | null = null;
  let next: number | null = null;
  for (const event of findEvents?.(survey, shown) ?? []) {
    if (event < 0) continue;
    if (first === null || event < first) first = event;
    if (event > from && (next === null || event < next)) next = event;
  }
  return next ?? first;
}
