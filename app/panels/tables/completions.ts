/** Autocompletion for the search field: field names and the values that occur in this run. */
import { EVENT_KINDS } from '../../../sim-core/trace/event.ts';
import { openTexts } from '../../../sim-core/trace/texts.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import {
  NUMBER_FIELDS,
  NAME_FIELDS,
  SIDES,
  tokenize,
  quoteValue,
  type NameField,
} from './query.ts';
import { formatKind } from '../../model/text/format-data.ts';
import { getNodeNames } from './search.ts';
import { hasLogicalTime } from '../../../sim-core/trace/annotations.ts';

export interface Completion {
  /** The whole query after accepting the completion. */
  readonly line: string;
  /** The caret position after accepting it. */
  readonly caret: number;
  /** The inserted text. */
  readonly text: string;
  readonly words: string;
}

const MAX_COMPLETIONS = 12;

const HINTS: Readonly<
  Record<(typeof NAME_FIELDS | typeof NUMBER_FIELDS | typeof SIDES)[number], string>
> = {
  node: 'the event’s node',
  kind: 'send, lose, crash …',
  type: 'message, timer or call name',
  peer: 'the other end',
  part: 'a state machine of a node',
  why: 'reason or outcome',
  request: 'request ID',
  at: 'time: at>12ms',
  event: 'event number',
  n: 'occurrence, from 0',
  copy: 'above 0 for duplicates',
  past: 'may have caused the selection',
  future: 'may depend on the selection',
  concurrent: 'neither past nor future',
};

/** @param caret the caret's index in `line` */
export function getCompletions(trace: Trace, line: string, caret: number): readonly Completion[] {
  const word = tokenize(line).find(({ from, until }) => from <= caret && caret <= until);
  const { from, text } = word ?? { from: caret, text: '' };
  const [, minus = '', name = '', is = '', value = ''] =
    /^(-?)([a-z]*)(!=|=|:)?(.*)$/is.exec(text) ?? [];
  const complete = (inserted: string, words: string, after = ''): Completion => {
    const rest = line.slice(word?.until ?? caret).trimStart();
    const start = `${line.slice(0, from)}${minus}${inserted}${after}`;
    return { line: `${start}${rest}`, caret: start.length, text: inserted, words };
  };
  if (is === '')
    return matchKeywords(name, value).map(([one, operator]) =>
      complete(
        one + operator,
        one === 'at' && hasLogicalTime(trace.data) ? 'step: at>12' : HINTS[one],
        after(operator),
      ),
    );
  const field = NAME_FIELDS.find((one) => one === name.toLowerCase());
  const prefix = value.replaceAll('"', '').toLowerCase();
  return (field ? getValues(trace, field) : [])
    .filter((one) => one.toLowerCase().includes(prefix) && one.toLowerCase() !== prefix)
    .slice(0, MAX_COMPLETIONS)
    .map((one) => complete(`${field}${is}${quoteValue(one)}`, describeValue(field, one), ' '));
}

/** Returns the display name of an event kind if it differs from the id, otherwise ''. */
function describeValue(field: NameField | undefined, value: string): string {
  return field === 'kind' && formatKind(value) !== value ? formatKind(value) : '';
}

/** Returns a space after a light-cone keyword. A field's value follows without one. */
function after(operator: string): string {
  return operator === '' ? ' ' : '';
}

type Keyword = readonly [keyof typeof HINTS, sign: string];

function matchKeywords(prefix: string, rest: string): readonly Keyword[] {
  if (rest !== '') return [];
  const fields: readonly Keyword[] = [
    ...NAME_FIELDS.map((name) => [name, '='] as const),
    ...NUMBER_FIELDS.map((name) => [name, '>'] as const),
    ...SIDES.map((name) => [name, ''] as const),
  ];
  return fields.filter(([name]) => name.startsWith(prefix.toLowerCase()) && name !== prefix);
}

/** Cache of each field's distinct values, per trace. */
const cache = new WeakMap<Trace, Map<NameField, readonly string[]>>();

function getValues(trace: Trace, field: NameField): readonly string[] {
  const fields = memoize(cache, trace, () => new Map<NameField, readonly string[]>());
  return memoize(fields, field, () => [...new Set(readValues(trace, field))].filter(Boolean));
}

function readValues(trace: Trace, field: NameField): readonly string[] {
  switch (field) {
    case 'node':
    case 'peer':
      return getNodeNames(trace);
    case 'part':
      return trace.nodes.flatMap(({ parts }) => parts);
    case 'type':
      return trace.data.types;
    case 'kind':
      return [...new Set(trace.data.kind)].map((kind) => EVENT_KINDS[kind] ?? '');
    case 'why':
      return readTexts(trace, 2);
    default:
      return readTexts(trace, 1);
  }
}

/** Returns the strings in one column of the trace's details table. */
function readTexts({ data: { details, texts } }: Trace, word: number): readonly string[] {
  const text = openTexts(texts);
  const numbers = new Set<number>();
  for (let row = word; row < details.length && numbers.size < 500; row += 4) {
    numbers.add(details[row] ?? 0);
  }
  return [...numbers].map(text);
}
