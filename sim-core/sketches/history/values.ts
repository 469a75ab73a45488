/** Reader of a history's arguments and results: values, blanks such as `?a`, and `a+1`. */
import { quoted } from '../../base/text/quoted.ts';
import { accept, reject, type Row, type SketchResult, type Word } from '../notation/rows.ts';
import type { ModelName, Operation, Term } from '../notation/history.ts';
import type { ShapedCall } from './shape.ts';
import { EMPTY, isInteger } from './terms.ts';

const MAX_VALUE_LENGTH = 24;

export interface ValueContext {
  readonly model: ModelName;
  /** The calls whose result is a blank. */
  readonly blanks: readonly ShapedCall[];
  /** The value that a read of nil means, or null if nil is an ordinary value. */
  readonly nil: string | null;
}

const NIL = 'nil';

export function isNil({ text }: Word): boolean {
  return /^(?:nil|null|none|⊥|∅|""|'')$/i.test(text);
}

export function isBlank(word: Word | null): boolean {
  return word !== null && /^\?+[\p{L}\p{M}\p{N}_]*$/u.test(word.text);
}

export function unquote(text: string): string {
  return /^(?:"[^"]*"|'[^']*')$/.test(text) ? text.slice(1, -1) : text;
}

/** All spellings of nil give one value. */
export function toValue(word: Word, model: ModelName): string {
  if (!isNil(word)) return unquote(word.text);
  return model === 'key-value' || unquote(word.text) === '' ? '' : NIL;
}

export function rejectIfLong(row: Row, { text, index }: Word): SketchResult<never> | null {
  if (unquote(text).replace(/\p{M}/gu, '').length <= MAX_VALUE_LENGTH) return null;
  const limit = `A key or a value can have ${MAX_VALUE_LENGTH} characters.`;
  return reject(row, index, `${limit} Shorten ${quoted(text)}.`);
}

export function readResult(
  call: ShapedCall,
  word: Word,
  context: ValueContext,
): SketchResult<Term> {
  const { row, operation } = call;
  if (isBlank(word)) {
    const twin = findBlank(call, word.text, context);
    if (twin) return reject(row, word.index, `This row already has ${word.text}. Rename one.`);
    return accept({ is: 'blank', text: word.text, blank: context.blanks.indexOf(call) });
  }
  if (returnsBoolean(operation)) {
    if (/^(?:true|t|ok|yes|success)$/i.test(word.text)) return accept(toTerm('true'));
    if (/^(?:false|f|fail|failed|failure|no)$/i.test(word.text)) return accept(toTerm('false'));
    const message = `This call cannot return ${quoted(word.text)}. Type “true”, “false” or “?”.`;
    return reject(row, word.index, message);
  }
  if (operation === 'dequeue' && (isNil(word) || word.text.toLowerCase() === EMPTY)) {
    return accept(toTerm(EMPTY));
  }
  if (isNil(word) && context.nil !== null) return accept(toTerm(unquote(word.text), context.nil));
  return readArgument(call, word, context);
}

export function returnsBoolean(operation: Operation): boolean {
  return ['cas', 'contains', 'acquire', 'release'].includes(operation);
}

export function readArgument(
  call: ShapedCall,
  word: Word,
  context: ValueContext,
): SketchResult<Term> {
  const formula = /^(\??[\p{L}\p{M}\p{N}_]+)(\s*([+*-])\s*)(\??[\p{L}\p{M}\p{N}_]+)$/u.exec(
    word.text,
  );
  if (formula === null) return readOperand(call, word, context);
  const [, before = '', gap = '', sign, after = ''] = formula;
  const left = readOperand(call, { text: before, index: word.index }, context);
  if (!left.ok) return left;
  const index = word.index + before.length + gap.length;
  const right = readOperand(call, { text: after, index }, context);
  if (!right.ok) return right;
  const operator = sign === '+' || sign === '*' ? sign : '-';
  if (left.value.is === 'blank' || right.value.is === 'blank') {
    const text = `${left.value.text}${operator}${right.value.text}`;
    return accept({ is: 'formula', text, operator, operands: [left.value, right.value] });
  }
  return operator === '-' ? readOperand(call, word, context) : rejectUnnamed(call, word);
}

function readOperand(call: ShapedCall, word: Word, context: ValueContext): SketchResult<Term> {
  const { text, index } = word;
  const blank = findBlank(call, text, context);
  if (blank) {
    return accept({ is: 'blank', text: toName(text), blank: context.blanks.indexOf(blank) });
  }
  const isElsewhere = context.blanks.some(({ result }) => toName(result?.text ?? '') === text);
  if (isElsewhere || /^[^"']*[?+*]/.test(text)) return rejectUnnamed(call, word);
  const isOwnNil = call.operation === 'cas' && word === call.args[0] && isNil(word);
  const value = isOwnNil && context.nil !== null ? context.nil : toValue(word, context.model);
  if (context.model === 'counter' && !isInteger(value)) {
    return reject(call.row, index, `A counter cannot hold ${quoted(text)}. Type a whole number.`);
  }
  return rejectIfLong(call.row, word) ?? accept(toTerm(unquote(text), value));
}

/** A name belongs to its row, like a local variable. */
function findBlank(call: ShapedCall, text: string, { blanks }: ValueContext): ShapedCall | null {
  const name = toName(text);
  const earlier = blanks.filter(({ row, index }) => row === call.row && index < call.index);
  return earlier.find(({ result }) => name !== '' && toName(result?.text ?? '') === name) ?? null;
}

/** `?a` is named `a`. `?1` keeps its sign, so that `1` stays a value. */
function toName(text: string): string {
  return text.replace(/^\?+(?!\p{N})/u, '');
}

function toTerm(text: string, value = text): Term {
  return { is: 'value', text, value };
}

function rejectUnnamed({ row }: ShapedCall, { text, index }: Word): SketchResult<never> {
  const problem = `${quoted(text)} needs a result that this row has named before.`;
  const fix = 'Type “R(x)?a” and then “W(y)a+1”, or put plain text in quotation marks.';
  return reject(row, index, `${problem} ${fix}`);
}
