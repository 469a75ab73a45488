/** What the readers of a node's state get, and the cells that they return. */
import { isObject, type Fields } from '../../../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../../../sim-core/base/json.ts';
import {
  formatData,
  ITEMS,
  listOwnFields,
  LITERAL,
  MAP,
  SET,
} from '../../../../../sim-core/conventions/packed.ts';
import type { TraceEvent } from '../../../../../sim-core/trace/event.ts';
import type { NodeMoment } from '../../../../../sim-core/trace/moment.ts';
import type { OpenRecording } from '../../../../model/run/open-run.ts';
import { getPartFields, read } from '../../../../model/shapes/shape.ts';
import type { StateCell } from '../sheet.ts';

export interface NodeSource {
  readonly run: OpenRecording;
  readonly lane: number;
  readonly node: NodeMoment;
  /** The node's standing facts, oldest first. */
  readonly facts: readonly TraceEvent[];
}

export type Style = Pick<StateCell, 'color' | 'isDashed'>;

export const WAITING: Style = { color: 'unknown', isDashed: true };
export const MINOR: Style = { color: 'bare' };

/** A longer cell needs more than one line beside the timeline. */
const MAX_LENGTH = 30;

/** A crashed node has only the fields on its disk. */
export function readFields({ node }: NodeSource, part: string): Fields {
  return getPartFields(node.state?.parts.find(({ name }) => name === part));
}

/** A row without room shows only the end of a list. */
export function toValueCell(name: string, value: Json, style: Style = {}): StateCell {
  const prefix = name === '' ? '' : `${name} = `;
  const cell = { text: prefix + formatPlainly(value), ...style };
  if (!Array.isArray(value) || cell.text.length <= MAX_LENGTH || value.length < 3) return cell;
  return { ...cell, brief: `${prefix}… ${formatPlainly(value.slice(-2))}` };
}

/** A long record or map has a cell for each entry. */
export function toValueCells(name: string, value: Json, style: Style = {}): StateCell[] {
  const cell = toValueCell(name, value, style);
  const entries = cell.text.length > MAX_LENGTH && isObject(value) ? listEntries(value) : [];
  if (entries.length < 2) return [cell];
  return entries.map(([key, one]) => toValueCell(name === '' ? key : `${name}.${key}`, one, style));
}

/** Returns no cell for an empty list. Equal items are counted: `unread: task ×3, stop`. */
export function toListCell(
  label: string,
  items: readonly string[],
  style: Style = {},
): StateCell[] {
  const counted = [...new Set(items)].map((item) => {
    const { length } = items.filter((one) => one === item);
    return length > 1 ? `${item} ×${length}` : item;
  });
  return items.length === 0 ? [] : [{ text: `${label} ${counted.join(', ')}`, ...style }];
}

/** Formats a value without quotes or braces: `ballot: 2, voters: (A, B)`. */
function formatPlainly(value: Json, isInner = false): string {
  if (value === null) return 'none';
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value !== 'object') return String(value).trim().replace(/\s+/g, ' ') || 'empty';
  if (isObject(value) && LITERAL in value) return formatData(value);
  const items = listItems(value);
  return isInner && items.length > 1 ? `(${items.join(', ')})` : items.join(', ') || 'empty';
}

function listItems(value: Fields | readonly Json[]): string[] {
  const format = (one: Json): string => formatPlainly(one, true);
  if (!isObject(value)) return value.map(format);
  const items = value[SET] ?? value[ITEMS];
  if (Array.isArray(items)) return items.map(format);
  return listEntries(value).map(([key, one]) => `${key}: ${format(one)}`);
}

function listEntries(value: Fields): (readonly [key: string, value: Json])[] {
  if (!(MAP in value)) return listOwnFields(value);
  return read([['json']], value[MAP]).map(([key = null, one = null]) => [formatPlainly(key), one]);
}
