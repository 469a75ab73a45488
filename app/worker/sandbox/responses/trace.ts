/** Validation of a trace: every column has its length, and every reference has a target. */
import { MAX_RUN_TIME } from '../../../../sim-core/base/time.ts';
import * as z from 'zod/mini';
import { MAX_DEPTH } from '../../../../sim-core/base/text/json-text.ts';
import {
  MAX_EVENTS,
  MAX_NODES,
} from '../../../../sim-core/formats/exchange/recording/recording.ts';
import {
  flag,
  listOf,
  mark,
  MAX_ITEMS,
  objectOf,
  recordOf,
  text,
  texts,
} from '../../../../sim-core/reports/fields.ts';
import { integer } from '../../../../sim-core/spec/field-schemas.ts';
import type {
  ClaimRead,
  NarrowArray,
  NodeInfo,
  StateTable,
  TextTable,
} from '../../../../sim-core/trace/columns.ts';
import type { Times, TraceData, ValueTable } from '../../../../sim-core/trace/columns.ts';
import { EVENT_KINDS } from '../../../../sim-core/trace/event.ts';
import type { DisplayNames, Guide } from '../../../../sim-core/trace/guide.ts';
import { openTexts } from '../../../../sim-core/trace/texts.ts';
import { parse } from './parse.ts';
import { check, checkSize } from './size.ts';

/** Values share their parts, so a small table can describe a huge value. This many parts fit. */
const MAX_VALUE_SIZE = 10_000_000;

function column<T>(
  ...types: readonly (abstract new (length: number) => unknown)[]
): z.ZodMiniType<T> {
  return z.custom<T>(
    (value) => types.some((type) => value instanceof type),
    'expected a typed array',
  );
}

const narrow = column<NarrowArray>(Uint8Array, Uint16Array, Uint32Array);
const words = column<Uint32Array>(Uint32Array);
const names = z.optional(recordOf(text));

/** The fields that a protocol's guide has. */
type GuideField = 'words' | 'claims' | 'happened' | 'didNotHappen' | 'bookkeeping';

const guide = objectOf<Pick<Guide, GuideField>>({
  words: z.optional(
    objectOf<Pick<DisplayNames, 'isLiteral' | 'fields'>>({
      isLiteral: z.optional(flag),
      fields: names,
    }),
  ),
  claims: names,
  happened: names,
  didNotHappen: names,
  bookkeeping: z.optional(recordOf(listOf(text))),
});

const traceColumns = objectOf<Omit<TraceData, 'annotations'>>({
  nodes: listOf(
    objectOf<NodeInfo>({ name: text, group: text, parts: texts, threads: texts }),
    MAX_NODES,
  ),
  laneOrder: z.optional(listOf(integer('it', 0, MAX_NODES), MAX_NODES)),
  places: texts,
  types: texts,
  length: integer('it', 0, MAX_EVENTS),
  ends: integer('it', 0, MAX_RUN_TIME) as z.ZodMiniType as z.ZodMiniType<TraceData['ends']>,
  at: column<Times>(Uint32Array, Float64Array),
  kind: column(Uint8Array),
  place: narrow,
  peer: narrow,
  type: narrow,
  n: narrow,
  cause: column(Int32Array),
  detail: words,
  details: words,
  states: objectOf<StateTable>({
    fields: texts,
    node: column(Uint16Array),
    step: words,
    slot: narrow,
    value: words,
  }),
  values: objectOf<ValueTable>({ refs: words, starts: words }),
  texts: objectOf<TextTable>({ bytes: column(Uint8Array), starts: words }),
  marks: words,
  guide: z.optional(guide),
  isStepwise: mark,
  claimReads: z.optional(
    listOf(
      objectOf<ClaimRead>({ claim: text, node: text, part: text, field: text, name: text }),
      MAX_ITEMS,
    ),
  ),
});

export function readTrace(value: unknown): TraceData {
  const data = parse(traceColumns, value);
  checkEvents(data);
  checkStarts(data.texts.starts, data.texts.bytes.length);
  const checkJson = createJsonChecker(data.texts);
  checkDetails(data, checkJson);
  checkStates(data, checkValues(data.values, checkJson));
  return data;
}

function checkEvents(data: TraceData): void {
  const { at, kind, place, peer, type, n, cause, detail } = data;
  const columns = [at, kind, place, peer, type, n, cause, detail];
  check(
    columns.every(({ length }) => length === data.length),
    'one row for each event',
  );
  check(
    at.every((time) => Number.isInteger(time) && time >= 0),
    'whole times',
  );
  check(isSorted(at) && isBelow(at, data.ends + 1), 'events in order of time');
  check(isBelow(kind, EVENT_KINDS.length), 'known kinds of event');
  check(isBelow(place, data.places.length) && isBelow(peer, data.places.length), 'known places');
  check(isBelow(type, data.types.length), 'known types');
  check(
    cause.every((one, event) => one >= -1 && one < event),
    'causes before their effects',
  );
}

/** Returns a function that throws unless the text with this number is JSON. */
function createJsonChecker(table: TextTable): (number: number) => void {
  const read = openTexts(table);
  const checked = new Set<number>();
  return (number) => {
    if (checked.has(number)) return;
    check(number < table.starts.length - 1, 'known texts');
    checkSize(JSON.parse(read(number)), Infinity);
    checked.add(number);
  };
}

/** See `sim-core/trace/details.ts`. */
function checkDetails(data: TraceData, checkJson: (number: number) => void): void {
  const { detail, details } = data;
  check(
    detail.every((one) => one % 2 === 1 || 2 * one + 3 < details.length),
    'known details',
  );
  details.forEach((word, position) => {
    if (position % 4 > 0) check(word < data.texts.starts.length - 1, 'known texts');
    if (position % 4 === 3 && word > 0) checkJson(word);
  });
}

/**
 * See `sim-core/trace/recorder/values.ts`. A row may refer only to earlier rows, so there is no
 * cycle.
 * @returns a function that throws unless a reference is valid
 */
function checkValues(
  { refs, starts }: ValueTable,
  checkJson: (number: number) => void,
): (ref: number) => void {
  checkStarts(starts, refs.length);
  const rows: { readonly size: number; readonly depth: number }[] = [];
  const measure = (ref: number) => {
    if (ref % 4 === 0) checkJson(ref / 4);
    const row = ref % 4 === 0 ? { size: 1, depth: 0 } : rows[ref >>> 2];
    check(row !== undefined, 'known values');
    return row;
  };
  for (let row = 0; row < starts.length - 1; row++) {
    let size = 1;
    let depth = 1;
    for (const ref of refs.subarray(starts[row], starts[row + 1])) {
      const part = measure(ref);
      size += part.size;
      depth = Math.max(depth, part.depth + 1);
    }
    check(size <= MAX_VALUE_SIZE && depth <= MAX_DEPTH, 'values of a limited size');
    rows.push({ size, depth });
  }
  return measure;
}

function checkStates({ states, nodes, length }: TraceData, checkRef: (ref: number) => void): void {
  const { fields, node, step, slot, value } = states;
  check(node.length === fields.length && isBelow(node, nodes.length), 'a node for each field');
  check(slot.length === step.length && value.length === step.length, 'one row for each change');
  check(isBelow(step, length) && isBelow(slot, fields.length), 'changes of known fields and steps');
  for (const ref of value) if (ref !== 0) checkRef(ref);
}

function checkStarts(starts: Uint32Array, length: number): void {
  check(isSorted(starts) && isBelow(starts, length + 1), 'rows within their table');
}

function isBelow(numbers: NarrowArray | Times, limit: number): boolean {
  return numbers.every((one) => one < limit);
}

function isSorted(numbers: Times): boolean {
  return numbers.every((one, index) => one >= (numbers[index - 1] ?? 0));
}
