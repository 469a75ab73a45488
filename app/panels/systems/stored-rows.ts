/**
 * Rows of a stored field. A list has one row per item, a record has one per key, and any other
 * value has a single row.
 */
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import type { DisplayNames } from '../../../sim-core/trace/guide.ts';
import { toDisplayMessage } from '../../../sim-core/trace/display-message.ts';
import type { NodeMoment } from '../../../sim-core/trace/moment.ts';
import { getWindow } from '../../model/axis/window.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { getFields } from '../../model/text/format-data.ts';
import { readPart, type StoreStep } from './shared/store-step.ts';

export interface StoredRow {
  readonly node: string;
  /** The key or the 1-based index, or '' for a single value. */
  readonly name: string;
  readonly value: Json;
  /** True if the step at the playhead changed the value. */
  readonly changed: boolean;
}

/** @param words the family's display names */
export function computeStoredRows(
  { stores }: StoreStep,
  field: string,
  words: DisplayNames = {},
): readonly StoredRow[] {
  // Drop `of`, which limits the display names to certain messages and does not apply to stored
  // state.
  const { of: _of, ...displayNames } = words;
  return stores.flatMap(({ part, now, before }) => {
    const getItems = (node: NodeMoment) => listItems(readPart({ '*': 'json' }, node, part)[field]);
    const previous = before && new Map(getItems(before));
    return getItems(now).map(([name, value]) => {
      const old = previous?.get(name);
      const isNew = previous !== null && (old === undefined || canonical(old) !== canonical(value));
      const displayed = toDisplayMessage({ type: '', data: value }, displayNames).data;
      return { node: now.name, name, value: displayed, changed: isNew };
    });
  });
}

/** Returns the values that a live run shows on its lanes, such as a role's `show` fields. */
export function listShownRows({ trace, momentAt }: OpenRecording): readonly StoredRow[] {
  const shown = getWindow(trace)?.picture?.holds ?? [];
  return momentAt(trace.length - 1).nodes.flatMap((node) =>
    shown.flatMap(({ name, part, path, fact, nodes }) => {
      if (fact || path.length === 0 || nodes?.includes(node.name) === false) return [];
      const value = path.reduce<Json | undefined>(
        (outer, field) => getFields(outer ?? null)[field],
        readPart({ '*': 'json' }, node, part),
      );
      return value === undefined ? [] : [{ node: node.name, name, value, changed: false }];
    }),
  );
}

function listItems(held: Json | undefined): readonly (readonly [string, Json])[] {
  if (held === undefined || held === null) return [];
  if (Array.isArray(held)) return held.map((one, place) => [String(place + 1), one as Json]);
  if (typeof held !== 'object') return [['', held]];
  return Object.entries(held).sort(([a], [b]) => (padNumbers(a) < padNumbers(b) ? -1 : 1));
}

/** Puts "call 9" before "call 10". */
function padNumbers(name: string): string {
  return name.replace(/\d+/g, (digits) => digits.padStart(9, '0'));
}
