/**
 * Words on the diagram. Each function gives its text from the longest to the shortest, so that a
 * mark can take the first that has room.
 */
import { isObject, type Fields } from '../../sim-core/base/fields.ts';
import type { Json } from '../../sim-core/base/json.ts';
import { count } from '../../sim-core/base/numbers-in-words.ts';
import type { Operation } from '../../sim-core/trace/spans.ts';
import { changeName, entryName } from './words.ts';

/** Longer values are cut: the table and the inspector have them whole. */
const LONGEST_VALUE = 22;
const LONGEST_SHORT = 30;

/**
 * `put car=roadster  ok`, then `put roadster  ok`, then `put  ok`, then `ok`: what it was called on
 * goes first, what it was goes last. Always four, so that the second is without that, and no more.
 */
export function operationWords(operation: Operation): string[] {
  const { name, args } = operation;
  const outcome = outcomeWords(operation);
  // An arrow is gap enough.
  const gap = outcome.startsWith('→') ? ' ' : '  ';
  const calls = callWords(name, args).map((call) => `${call}${gap}${outcome}`);
  return [...calls, outcome];
}

/**
 * What a message says, in plain words: `put car=roadster`, then `put roadster`, then `put`; of a
 * reply, what it answers.
 *
 * @param short what matters of it, where its protocol says that
 */
export function messageWords(type: string, data: Json, short?: string): string[] {
  if (short !== undefined) return [cut(short, LONGEST_SHORT)];
  if (type === 'reply') return [replyWords(data)];
  if (isResponse(type)) return responseWords(type, data);
  const fields = isObject(data) ? data : {};
  return consensusWords(type, fields) ?? [...new Set(callWords(type, fields))];
}

/** Flux calls the answer to a request `kvs.lookup response`; other systems may. */
function isResponse(type: string): boolean {
  return type.endsWith(' response');
}

/** The answer alone is enough where the request's arrow is near. */
function responseWords(type: string, said: Json): string[] {
  const answer = isObject(said) ? (given(said['error']) ?? valuesOf(said)) : '';
  return answer === '' ? [type, 'ok'] : [`${type} ${answer}`, answer];
}

/**
 * Messages of consensus protocols carry a dozen numbers: `AppendEntries term 3, 2 entries`, then
 * `a b`, as the entries are called in logs. What they ask or answer is said, the rest is in the
 * inspector. Null for other messages.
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

/** `write x`: what is to be done, then with what. */
function commandWords({ op, ...args }: Fields): string {
  return [op, ...Object.values(args)].flatMap((held) => given(held) ?? []).join(' ');
}

function entriesWords(count: number): string {
  return count === 1 ? '1 entry' : `${count} entries`;
}

/** So many are named, and the others are counted. */
const NAMED = 3;

/** Null where there are none, or they are no commands. */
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

/** Whether a message brings bad news. */
export function isRefusal(type: string, data: Json): boolean {
  const said = isResponse(type) || type === 'reply' ? data : null;
  const error = isObject(said) ? (said['error'] ?? null) : null;
  // A stream that is over ends with one, and all is well.
  return error !== null && error !== 'ENODATA';
}

/** Why a message did not arrive, as said beside its ✕. */
export function lossWords(why: string): string {
  switch (why) {
    case 'loss':
      return 'lost';
    case 'partition':
      return 'lost: partition';
    case 'you':
      return 'dropped by you';
    case 'reset':
      return 'lost: connection broke';
    case 'down':
      return 'lost: not running';
    case 'full':
      return 'lost: link full';
    case 'closed':
      return 'lost: closed';
    default:
      return why === '' ? 'lost' : `lost: ${why}`;
  }
}

/** Why a message came late. */
export function delayWords(why: string): string {
  switch (why) {
    case 'retransmission':
      return 'sent again';
    case 'partition':
      return 'held by the wall';
    case 'clog':
      return 'held: clogged';
    case 'you':
      return 'delayed by you';
    default:
      return 'kept back';
  }
}

/** A call with all it bears, without its key, and by its name alone. */
function callWords(name: string, fields: Fields): string[] {
  const { alias, key, number, ...args } = fields;
  const which = given(number) ?? '';
  const what = given(alias) ?? given(key) ?? which;
  const value = valuesOf(args);
  const sign = what === '' || value === '' ? '' : isPlainWrite(args) ? '=' : ' ';
  const said = [`${what}${sign}${value}`, value || which, ''];
  return said.map((words) => `${name} ${words}`.trim());
}

/** What is to be written, as `free→roadster` if only in place of something; then what else. */
function valuesOf({ content, value, comparand, ...others }: Fields): string {
  const written = given(content) ?? given(value);
  const before = given(comparand);
  const swap = before === null ? written : `${before}→${written ?? ''}`;
  const rest = Object.entries(others).map(([field, held]) => {
    const words = given(held);
    // A switch that is on: `NX`.
    if (held === true) return field;
    // `RemoveServer S2` says it.
    if (field.endsWith('Server')) return words;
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
 * A swap names the old value itself, so only its success is said. A write is told what was there,
 * a read what is there.
 */
function outcomeWords({ outcome, error, value, args, ended }: Operation): string {
  // In a run that has stopped before its end.
  if (ended < 0) return '';
  if (outcome === 'info') return error === '' ? 'unknown' : `unknown: ${error}`;
  if (outcome === 'fail') return error === '' ? 'failed' : error;
  if (value === null || isSwap(args)) return 'ok';
  // Where requests are numbered, what matters of an answer is which of them it is for.
  const answers = isObject(value) && 'number' in args ? given(value['number']) : null;
  if (answers !== null) return `→ answer ${answers}`;
  if (isOfRecords(value)) return `→ ${count(value.length, 'answer')}`;
  const writes = given(args['content']) !== null;
  return writes ? `was ${valueWords(value)}` : `→ ${valueWords(value)}`;
}

/** What it answers; where requests are numbered, which of them. */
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

/** A short list of plain words is read as it stands: `queued accepted`. */
function isWords(value: Json): value is readonly string[] {
  return Array.isArray(value) && value.length > 0 && typeof value[0] === 'string';
}

/** Its fields: `granted true, owner A`. What is too long for that, as hashes are, is left out. */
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

/** What is in them has no room on the diagram: they are counted. */
function isOfRecords(value: Json): value is readonly Json[] {
  return Array.isArray(value) && isObject((value as readonly Json[])[0] ?? null);
}

/** To three figures: how long, and not when exactly. */
export function lengthWords(micros: number): string {
  if (micros >= 1_000_000) return `${Number((micros / 1_000_000).toPrecision(3))} s`;
  return `${Number((micros / 1000).toPrecision(3))} ms`;
}
