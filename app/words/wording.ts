/**
 * Diagram labels. Functions return alternatives from longest to shortest, so that a mark can use
 * the first that fits.
 */
import { isObject, type Fields } from '../../sim-core/base/fields.ts';
import type { Json } from '../../sim-core/base/json.ts';
import { count } from '../../sim-core/base/numbers-in-words.ts';
import type { PlainWords } from '../../sim-core/trace/guide.ts';
import type { Operation } from '../../sim-core/trace/spans.ts';
import { changeName, displayOperation, entryName, isAmount } from './words.ts';

/** Longer values are truncated. The table and the inspector show them in full. */
const LONGEST_VALUE = 22;
const LONGEST_SHORT = 30;

/**
 * Returns `put car=roadster  ok`, `put roadster  ok`, `put  ok` and `ok`. There are always four, so
 * the second omits exactly the key.
 */
export function operationWords(raw: Operation, words?: PlainWords): string[] {
  const operation = displayOperation(raw, words);
  const { name, args } = operation;
  const outcome = outcomeWords(operation);
  // An arrow needs only one space.
  const gap = outcome.startsWith('→') ? ' ' : '  ';
  const calls = callWords(name, args).map((call) => `${call}${gap}${outcome}`);
  return [...calls, outcome];
}

/**
 * Returns a message's labels: `put car=roadster`, `put roadster` and `put`. A reply is labelled
 * with its value.
 *
 * @param short the message's summary, if the guide defines one
 */
export function messageWords(type: string, data: Json, short?: string): string[] {
  if (short !== undefined) return [cut(short, LONGEST_SHORT)];
  if (type === 'reply') return [replyWords(data)];
  if (isResponse(type)) return responseWords(type, data);
  const fields = isObject(data) ? data : {};
  return consensusWords(type, fields) ?? [...new Set(callWords(type, fields))];
}

/** True for reply types named as in Flux: `kvs.lookup response`. */
function isResponse(type: string): boolean {
  return type.endsWith(' response');
}

/** The value alone is enough if the request's arrow is nearby. */
function responseWords(type: string, said: Json): string[] {
  const answer = isObject(said) ? (given(said['error']) ?? valuesOf(said)) : '';
  return answer === '' ? [type, 'ok'] : [`${type} ${answer}`, answer];
}

/**
 * Labels a consensus message with its request or result: `AppendEntries term 3, 2 entries`, then
 * the entry names `a b`. The inspector shows the other fields. Returns null for other messages.
 */
function consensusWords(type: string, fields: Fields): string[] | null {
  const { term, entries, clientId, command, status, response } = fields;
  if (term === undefined && clientId === undefined && status === undefined) return null;
  const carried = Array.isArray(entries) ? (entries as readonly Json[]) : [];
  const said = [
    term === undefined ? '' : `term ${valueWords(term)}`,
    carried.length > 0 ? entriesWords(carried.length) : '',
    consentWords(fields['voteGranted'] ?? fields['success']),
    isObject(command ?? null) ? commandWords(command as Fields) : '',
    given(status) ?? '',
    given(response) ?? '',
  ].filter((words) => words !== '');
  const short = namesOf(carried) ?? type;
  return [...new Set([`${type} ${said.join(', ')}`.trim(), short])];
}

/** Formats the operation and then its arguments: `write x`. */
function commandWords({ op, ...args }: Fields): string {
  return [op, ...Object.values(args)].flatMap((held) => given(held) ?? []).join(' ');
}

function entriesWords(count: number): string {
  return count === 1 ? '1 entry' : `${count} entries`;
}

/** Number of entries that are named. The rest are counted. */
const NAMED = 3;

/** Returns null if there are no entries or they are not commands. */
function namesOf(entries: readonly Json[]): string | null {
  const names = entries.slice(0, NAMED).flatMap((entry) => {
    const fields = isObject(entry) ? entry : {};
    const { command } = fields;
    return command === undefined ? [] : [changeName(fields) ?? entryName(command)];
  });
  if (names.length === 0) return null;
  const more = entries.length > NAMED ? [`+${entries.length - NAMED}`] : [];
  return cut([...names, ...more].join(' '), LONGEST_VALUE);
}

function consentWords(yes: Json | undefined): string {
  return yes === undefined ? '' : yes === true ? 'yes' : 'no';
}

/** True if the message is an error reply. */
export function isRefusal(type: string, data: Json): boolean {
  const said = isResponse(type) || type === 'reply' ? data : null;
  const error = isObject(said) ? (said['error'] ?? null) : null;
  // ENODATA marks the normal end of a stream.
  return error !== null && error !== 'ENODATA';
}

/** Returns the label next to a lost message's ✕. */
export function lossWords(why: string): string {
  switch (why) {
    case 'loss':
      return 'lost';
    case 'partition':
      return 'lost: partition';
    case 'you':
      return 'dropped by you';
    case 'reset':
      return 'lost: connection reset';
    case 'down':
      return 'lost: node down';
    case 'full':
      return 'lost: link full';
    case 'closed':
      return 'lost: closed';
    default:
      return why === '' ? 'lost' : `lost: ${why}`;
  }
}

/** Returns the label of a delayed message. */
export function delayWords(why: string): string {
  switch (why) {
    case 'retransmission':
      return 'retransmitted';
    case 'partition':
      return 'held: partition';
    case 'clog':
      return 'held: clogged';
    case 'you':
      return 'delayed by you';
    default:
      return 'delayed';
  }
}

/** Returns a call in full, without its key, and as its name only. */
function callWords(name: string, fields: Fields): string[] {
  const { alias, key, number, ...args } = fields;
  const which = given(number) ?? '';
  const what = given(alias) ?? given(key) ?? which;
  const value = valuesOf(args);
  const sign = what === '' || value === '' ? '' : isPlainWrite(args) ? '=' : ' ';
  const said = [`${what}${sign}${value}`, value || which, ''];
  return said.map((words) => `${name} ${words}`.trim());
}

/** Formats the written value (`free→roadster` for a swap), then the other arguments. */
function valuesOf({ content, value, comparand, ...others }: Fields): string {
  const written = given(content) ?? given(value);
  const before = given(comparand);
  const swap = before === null ? written : `${before}→${written ?? ''}`;
  const rest = Object.entries(others).map(([field, held]) => {
    const words = given(held);
    // A flag that is set: `NX`.
    if (held === true) return field;
    // The field name is redundant in `RemoveServer S2` and `add 1`.
    if (field.endsWith('Server') || isAmount(field, held)) return words;
    if (isOfRecords(held)) return count(held.length, field.replace(/ies$/, 'y').replace(/s$/, ''));
    return words === null ? null : `${field} ${words}`;
  });
  return [swap, ...rest].filter((words) => words !== null).join(' ');
}

function isSwap({ comparand }: Fields): boolean {
  return given(comparand) !== null;
}

function isPlainWrite(args: Fields): boolean {
  return !isSwap(args) && given(args['content'] ?? args['value']) !== null;
}

function given(value: Json | undefined): string | null {
  return value === undefined || value === null ? null : valueWords(value);
}

/**
 * Formats an outcome. A swap's label already has the old value, so it shows only success. A write
 * shows the previous value, and a read shows the current one.
 */
function outcomeWords({ outcome, error, value, args, ended }: Operation): string {
  // The run was stopped before the operation ended.
  if (ended < 0) return '';
  if (outcome === 'info') return error === '' ? 'unknown' : `unknown: ${error}`;
  if (outcome === 'fail') return error === '' ? 'failed' : error;
  if (value === null || isSwap(args)) return 'ok';
  // For numbered requests, show which request the reply belongs to.
  const answers = isObject(value) && 'number' in args ? given(value['number']) : null;
  if (answers !== null) return `→ reply ${answers}`;
  if (isOfRecords(value)) return `→ ${count(value.length, 'result')}`;
  const writes = given(args['content']) !== null;
  return writes ? `was ${valueWords(value)}` : `→ ${valueWords(value)}`;
}

/** Formats a reply's value, or its request number if requests are numbered. */
function replyWords(data: Json): string {
  const number = isObject(data) ? given(data['number']) : null;
  return number === null ? answerWords(data) : `reply ${number}`;
}

function answerWords(data: Json): string {
  if (!isObject(data)) return data === null ? 'ok' : valueWords(data);
  const { error, content, value } = data;
  if (error !== undefined && error !== null) return valueWords(error);
  const answer = content ?? value;
  return answer === undefined || answer === null ? 'ok' : valueWords(answer);
}

function valueWords(value: Json): string {
  const text = isObject(value)
    ? recordWords(value)
    : typeof value === 'string'
      ? value
      : isWords(value)
        ? value.join(' ')
        : JSON.stringify(value);
  return cut(text, LONGEST_VALUE);
}

function cut(text: string, most: number): string {
  return text.length <= most ? text : `${text.slice(0, most - 1)}…`;
}

/** True for a list of strings, which is shown without quotes: `queued accepted`. */
function isWords(value: Json): value is readonly string[] {
  return Array.isArray(value) && value.length > 0 && typeof value[0] === 'string';
}

/** Formats the fields that fit: `granted true, owner A`. Long ones, such as hashes, are omitted. */
function recordWords(record: Fields): string {
  const all = Object.entries(record).flatMap(([field, held]) => fieldIn(field, held));
  let room = LONGEST_VALUE;
  const fitting = new Set<string>();
  for (const words of all.toSorted((a, b) => a.length - b.length)) {
    if (fitting.size > 0 && words.length > room) break;
    fitting.add(words);
    room -= words.length + 2;
  }
  return all.filter((words) => fitting.has(words)).join(', ');
}

function fieldIn(field: string, held: Json): string[] {
  const words = given(held);
  return words === null ? [] : [`${field} ${words}`];
}

/** True for a list of records. They do not fit on the diagram, so they are only counted. */
function isOfRecords(value: Json): value is readonly Json[] {
  return Array.isArray(value) && isObject((value as readonly Json[])[0] ?? null);
}

/** Formats a duration to three significant digits. */
export function lengthWords(micros: number): string {
  if (micros >= 1_000_000) return `${Number((micros / 1_000_000).toPrecision(3))} s`;
  return `${Number((micros / 1000).toPrecision(3))} ms`;
}
