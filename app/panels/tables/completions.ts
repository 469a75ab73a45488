/** Autocompletion for the search field: field names and the values that occur in this run. */
import { EVENT_KINDS } from '../../../sim-core/trace/event.ts';
import { openTexts } from '../../../sim-core/trace/texts.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { once } from '../../page/once.ts';
import { COUNTED, NAMED, SIDES, wordsOf, written, type NameField } from './find.ts';
import { formatKind } from '../../words/words.ts';
import { nodesOf } from './search.ts';

export interface Completion {
  /** The whole query after accepting the completion. */
  readonly line: string;
  /** The caret position after accepting it. */
  readonly caret: number;
  /** The inserted text. */
  readonly text: string;
  readonly words: string;
}

const MOST = 12;

const WORDS: Readonly<Record<(typeof NAMED | typeof COUNTED | typeof SIDES)[number], string>> = {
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
export function completionsOf(trace: Trace, line: string, caret: number): readonly Completion[] {
  const word = wordsOf(line).find(({ from, until }) => from <= caret && caret <= until);
  const { from, text } = word ?? { from: caret, text: '' };
  const [, minus = '', name = '', is = '', value = ''] =
    /^(-?)([a-z]*)(!=|=|:)?(.*)$/is.exec(text) ?? [];
  const put = (taken: string, words: string, after = ''): Completion => {
    const rest = line.slice(word?.until ?? caret).trimStart();
    const start = `${line.slice(0, from)}${minus}${taken}${after}`;
    return { line: `${start}${rest}`, caret: start.length, text: taken, words };
  };
  if (is === '')
    return bare(name, value).map(([one, sign]) => put(one + sign, WORDS[one], after(sign)));
  const field = NAMED.find((one) => one === name.toLowerCase());
  const begun = value.replaceAll('"', '').toLowerCase();
  return (field ? valuesOf(trace, field) : [])
    .filter((one) => one.toLowerCase().includes(begun) && one.toLowerCase() !== begun)
    .slice(0, MOST)
    .map((one) => put(`${field}${is}${written(one)}`, describeValue(field, one), ' '));
}

/** Returns the display name of an event kind if it differs from the id, otherwise ''. */
function describeValue(field: NameField | undefined, value: string): string {
  return field === 'kind' && formatKind(value) !== value ? formatKind(value) : '';
}

/** Returns a space after a light-cone keyword. A field's value follows without one. */
function after(sign: string): string {
  return sign === '' ? ' ' : '';
}

type Begun = readonly [keyof typeof WORDS, sign: string];

function bare(begun: string, rest: string): readonly Begun[] {
  if (rest !== '') return [];
  const fields: readonly Begun[] = [
    ...NAMED.map((name) => [name, '='] as const),
    ...COUNTED.map((name) => [name, '>'] as const),
    ...SIDES.map((name) => [name, ''] as const),
  ];
  return fields.filter(([name]) => name.startsWith(begun.toLowerCase()) && name !== begun);
}

/** Cache of each field's distinct values, per trace. */
const known = new WeakMap<Trace, Map<NameField, readonly string[]>>();

function valuesOf(trace: Trace, field: NameField): readonly string[] {
  const fields = once(known, trace, () => new Map<NameField, readonly string[]>());
  return once(fields, field, () => [...new Set(readValues(trace, field))].filter(Boolean));
}

function readValues(trace: Trace, field: NameField): readonly string[] {
  switch (field) {
    case 'node':
    case 'peer':
      return nodesOf(trace);
    case 'part':
      return trace.nodes.flatMap(({ parts }) => parts);
    case 'type':
      return trace.data.types;
    case 'kind':
      return [...new Set(trace.data.kind)].map((kind) => EVENT_KINDS[kind] ?? '');
    case 'why':
      return textsIn(trace, 2);
    default:
      return textsIn(trace, 1);
  }
}

/** Returns the strings in one column of the trace's details table. */
function textsIn({ data: { details, texts } }: Trace, word: number): readonly string[] {
  const text = openTexts(texts);
  const numbers = new Set<number>();
  for (let row = word; row < details.length && numbers.size < 500; row += 4) {
    numbers.add(details[row] ?? 0);
  }
  return [...numbers].map(text);
}
