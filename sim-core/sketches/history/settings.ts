/** The rows of a history that are not processes: `ask: causal` and `initial: x=1 y=2`. */
import { quoted } from '../../base/text/quoted.ts';
import { accept, isSetting, listWords, reject } from '../notation/rows.ts';
import type { Row, SketchResult, Word } from '../notation/rows.ts';
import { Cursor } from './cursor.ts';
import { CONSISTENCIES, type Consistency, type ModelName } from '../notation/history.ts';
import { VALUE } from './scan-call.ts';
import type { ShapedCall } from './shape.ts';
import { isInteger } from './terms.ts';
import { isNil, rejectIfLong, toValue, unquote } from './values.ts';

/** A row that only names models is one too, whatever its own name. */
export function isAskRow(row: Row): boolean {
  if (isSetting(row, 'ask', 'model', 'models', 'consistency')) return true;
  const words = listModelWords(row);
  const isModel = ({ text }: Word) => /^(?:lineari[sz]ab|sequential|causal)/i.test(text);
  return row.name !== '' && words.length > 0 && words.every(isModel);
}

function listModelWords(row: Row): Word[] {
  return listWords(row).filter(({ text }) => !/^(?:and|consisten\w+)$/i.test(text));
}

export function isInitialRow(row: Row): boolean {
  return isSetting(row, 'initial', 'initially', 'init', 'initial value', 'initial values');
}

/** Accepts “linearisability”, “seq” and the like. */
export function findConsistency(word: string): Consistency | undefined {
  const start = word.toLowerCase().slice(0, 5);
  return CONSISTENCIES.find((name) => start.length >= 3 && name.startsWith(start));
}

export function readAsked(rows: readonly Row[]): SketchResult<readonly Consistency[]> {
  const asked = new Set<Consistency>();
  const fix = 'Type “linearizable”, “sequential” or “causal”.';
  for (const row of rows) {
    const words = listModelWords(row);
    if (words.length === 0) return reject(row, row.start, `This row asks for nothing. ${fix}`);
    for (const { text, index } of words) {
      const consistency = findConsistency(text);
      if (!consistency)
        return reject(row, index, `${quoted(text)} is not a consistency model. ${fix}`);
      asked.add(consistency);
    }
  }
  return accept(CONSISTENCIES.filter((one) => rows.length === 0 || asked.has(one)));
}

/** Returns the first value of each key. */
export function readInitial(
  rows: readonly Row[],
  keys: readonly string[],
  model: ModelName,
  calls: readonly ShapedCall[],
): SketchResult<Map<string, string>> {
  const [first] = rows;
  if (model === 'queue' || model === 'set' || model === 'mutex') {
    const state = model === 'mutex' ? 'A lock starts free.' : `A ${model} starts empty.`;
    return first ? reject(first, first.start, `${state} Delete this row.`) : accept(new Map());
  }
  let common = chooseDefault(model, calls);
  const byKey = new Map<string, string>();
  for (const row of rows) {
    const assignments = scanAssignments(row);
    if (!assignments.ok) return assignments;
    for (const { names, word } of assignments.value) {
      const value = toValue(word, model);
      if (model === 'counter' && !isInteger(value)) {
        return reject(row, word.index, 'A counter starts at a whole number. Type one.');
      }
      if (names.length === 0) common = value;
      for (const { text, index } of names) {
        const key = keys.find((one) => one.toLowerCase() === unquote(text).toLowerCase());
        if (key === undefined) {
          return reject(row, index, `No call has the key ${quoted(text)}. Correct or delete it.`);
        }
        byKey.set(key, value);
      }
    }
  }
  return accept(new Map(keys.map((key) => [key, byKey.get(key) ?? common])));
}

/** A history that reads nil starts at nil, unless it also reads a 0 that no call writes. */
function chooseDefault(model: ModelName, calls: readonly ShapedCall[]): string {
  if (model === 'counter') return '0';
  if (calls.some(({ operation }) => operation === 'append')) return '';
  const seen = calls.flatMap(({ operation, args, result }) => {
    return (operation === 'cas' ? args[0] : result) ?? [];
  });
  const written = calls.flatMap(({ args }) => args.at(-1) ?? []);
  const hasZero = (words: readonly Word[]) => words.some(({ text }) => unquote(text) === '0');
  const nil = seen.find(isNil);
  return nil && (hasZero(written) || !hasZero(seen)) ? toValue(nil, model) : '0';
}

/** In `x=y=0`, the names are x and y. */
interface Assignment {
  readonly names: readonly Word[];
  readonly word: Word;
}

function scanAssignments(row: Row): SketchResult<Assignment[]> {
  const cursor = new Cursor(row);
  const assignments: Assignment[] = [];
  let names: Word[] = [];
  do {
    cursor.take(/[\s,;]*/y);
    const word = cursor.take(VALUE);
    const isSecondDefault = names.length === 0 && assignments.some((one) => one.names.length === 0);
    const isName = cursor.take(/\s*=\s*/y) !== null;
    if (word === null || word.text.startsWith('?') || (isSecondDefault && !isName)) {
      const message = 'This is not an initial value. Type “initial: 5” or “initial: x=1 y=2”.';
      return cursor.reject(message, word?.index);
    }
    const tooLong = rejectIfLong(row, word);
    if (tooLong) return tooLong;
    if (!isName) assignments.push({ names, word });
    names = isName ? [...names, word] : [];
  } while (names.length > 0 || !cursor.peek(/[\s,;.]*$/y));
  return accept(assignments);
}
