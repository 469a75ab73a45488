/**
 * Diagram labels. Functions return alternatives from longest to shortest, so that a mark can use
 * the first that fits.
 */
import { getFields, isObject, type Fields } from '../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import { formatShortData, listOwnFields, shorten } from '../../../sim-core/conventions/packed.ts';
import { count } from '../../../sim-core/base/text/format.ts';
import { LEFT_OPEN } from '../../../sim-core/trace/event.ts';
import type { Guide } from '../../../sim-core/trace/guide.ts';
import type { Operation } from '../../../sim-core/trace/spans.ts';
import { formatOwnValue } from '../../../sim-core/trace/value-intervals.ts';
import {
  formatIfPresent,
  formatReply,
  formatValue,
  MAX_VALUE_LENGTH,
} from '../../../sim-core/trace/words/label-values.ts';
import {
  formatMembershipChange,
  displayOperation,
  formatEntryName,
  isAmount,
} from './format-data.ts';
import { fillTemplates } from '../../../sim-core/trace/words/label-templates.ts';
import { explainErrorLabel } from '../../../sim-core/trace/words/errors.ts';

const MAX_SUMMARY_LENGTH = 30;
const MAX_LITERAL_LENGTH = 48;

/**
 * Returns an operation's labels: `put car=roadster  ok`, `put roadster  ok`, `put  ok` and `ok`.
 * The guide's templates take precedence.
 */
export function getOperationLabels(raw: Operation, guide: Guide = {}): string[] {
  const operation = displayOperation(raw, guide.words);
  const { name, args, key, value, error, ended } = operation;
  const fields = { key, result: value, error, outcome: ended < 0 ? 'pending' : operation.outcome };
  const custom = fillTemplates(guide.labels?.operations, raw.name, [args, raw.args, fields]);
  if (custom.length > 0) return explainErrorLabel(custom, error);
  const isLiteral = guide.words?.isLiteral;
  const hasResult = isLiteral && operation.outcome === 'ok' && value !== null;
  const outcome = hasResult
    ? `→ ${formatShortData(value, MAX_VALUE_LENGTH)}`
    : formatOutcome(operation);
  const gap = outcome === '' ? '' : outcome.startsWith('→') ? ' ' : ': ';
  const names = isLiteral
    ? getLiteralCallLabels(name, { ...(key !== '' && { key }), ...args })
    : getCallLabels(name, args);
  const calls = names.map((call) => `${call}${gap}${outcome}`);
  return explainErrorLabel([...calls, outcome], guide.words && !isLiteral ? error : '');
}

/**
 * Returns a message's labels: `put car=roadster`, `put roadster` and `put`. A reply is labelled
 * with its value.
 *
 * @param short the message's summary, if the guide defines one
 */
export function getMessageLabels(type: string, data: Json, short?: string): string[] {
  if (short !== undefined) return [shorten(short, MAX_SUMMARY_LENGTH)];
  if (type === 'reply') return [formatReply(data)];
  if (isResponse(type)) return getResponseLabels(type, data);
  const fields = isObject(data) ? data : {};
  return getConsensusLabels(type, fields) ?? [...new Set(getCallLabels(type, fields))];
}

/**
 * Labels a message of a user's protocol. A number keeps its name unless it is the only field, so a
 * shorter label omits fields instead: `event node=K1 terminating=false version=1`,
 * `event K1 version=1`, `event K1`, `event`.
 */
export function getLiteralLabels(type: string, body: Json): string[] {
  const fields = Object.entries(getFields(body)).map(([field, value]) => {
    const text = formatOwnValue(value, MAX_VALUE_LENGTH);
    const named = field === type ? text : `${field}=${text}`;
    const isWord = typeof value === 'string' && text === value;
    const isEmpty = /^(?:false|\[\]|\{\})$/.test(text);
    const brief = isWord ? text : value === true ? field : named;
    return { text, named, brief, rank: isEmpty ? 2 : typeof value === 'object' && value ? 1 : 0 };
  });
  const ranked = fields.toSorted((a, b) => a.rank - b.rank);
  const fewer = ranked.map((_, omitted) => {
    const kept = ranked.slice(0, ranked.length - omitted);
    return fields.filter((one) => kept.includes(one)).map(({ brief }) => brief);
  });
  // Without its name, a record's fields would seem to be the message's own.
  const alone = fields.length === 1 && !/^(?:true|false|null|\{.*:.*)$/.test(fields[0]!.text);
  const forms = [fields.map(({ named }) => named), ...fewer, alone ? [fields[0]!.text] : [], []];
  return [
    ...new Set(forms.map((words) => shorten([type, ...words].join(' '), MAX_LITERAL_LENGTH))),
  ];
}

/** Labels a call of a user's protocol: `write token=2 value=1`, `write 2 1`, `write`. */
function getLiteralCallLabels(type: string, body: Json): string[] {
  const fields = listOwnFields(getFields(body)).map(
    ([field, value]) => [field, formatShortData(value, MAX_VALUE_LENGTH)] as const,
  );
  const forms = [fields.map((pair) => pair.join('=')), fields.map(([, value]) => value), []];
  return [
    ...new Set(forms.map((words) => shorten([type, ...words].join(' '), MAX_LITERAL_LENGTH))),
  ];
}

/** True for reply types named as in Flux: `kvs.lookup response`. */
function isResponse(type: string): boolean {
  return type.endsWith(' response');
}

/**
 * Returns a response's labels. The short one is only the value, which suffices near the request's
 * arrow.
 */
function getResponseLabels(type: string, pieces: Json): string[] {
  const answer = isObject(pieces) ? (formatIfPresent(pieces['error']) ?? formatValues(pieces)) : '';
  return answer === '' ? [type, 'ok'] : [`${type} ${answer}`, answer];
}

/**
 * Labels a consensus message with its request or result: `AppendEntries term 3, 2 entries`, then
 * the entry names `a b`. The inspector shows the other fields. Returns null for other messages.
 */
function getConsensusLabels(type: string, fields: Fields): string[] | null {
  const { term, entries, clientId, command, status, response } = fields;
  if (term === undefined && clientId === undefined && status === undefined) return null;
  const carried = Array.isArray(entries) ? (entries as readonly Json[]) : [];
  const pieces = [
    term === undefined ? '' : `term ${formatValue(term)}`,
    carried.length > 0 ? formatEntryCount(carried.length) : '',
    formatYesNo(fields['voteGranted'] ?? fields['success']),
    isObject(command ?? null) ? formatCommand(command as Fields) : '',
    formatIfPresent(status) ?? '',
    formatIfPresent(response) ?? '',
  ].filter((words) => words !== '');
  const short = formatEntryNames(carried) ?? type;
  return [...new Set([`${type} ${pieces.join(', ')}`.trim(), short])];
}

/** Formats the operation and then its arguments: `write x`. */
function formatCommand({ op, ...args }: Fields): string {
  return [op, ...Object.values(args)]
    .flatMap((fieldValue) => formatIfPresent(fieldValue) ?? [])
    .join(' ');
}

function formatEntryCount(count: number): string {
  return count === 1 ? '1 entry' : `${count} entries`;
}

/** Number of entries that are named. The rest are counted. */
const MAX_NAMED = 3;

/** Returns null if there are no entries or they are not commands. */
function formatEntryNames(entries: readonly Json[]): string | null {
  const names = entries.slice(0, MAX_NAMED).flatMap((entry) => {
    const fields = isObject(entry) ? entry : {};
    const { command } = fields;
    return command === undefined
      ? []
      : [formatMembershipChange(fields) ?? formatEntryName(command)];
  });
  if (names.length === 0) return null;
  const more = entries.length > MAX_NAMED ? [`+${entries.length - MAX_NAMED}`] : [];
  return shorten([...names, ...more].join(' '), MAX_VALUE_LENGTH);
}

function formatYesNo(yes: Json | undefined): string {
  return yes === undefined ? '' : yes === true ? 'yes' : 'no';
}

/** True if the message is an error reply. */
export function isErrorReply(type: string, data: Json): boolean {
  const pieces = isResponse(type) || type === 'reply' ? data : null;
  const error = isObject(pieces) ? (pieces['error'] ?? null) : null;
  // ENODATA marks the normal end of a stream.
  return error !== null && error !== 'ENODATA';
}

/** Returns a call in full, without its key, and as its name only. */
function getCallLabels(name: string, fields: Fields): string[] {
  const { alias, key, number, ...args } = fields;
  const requestNumber = formatIfPresent(number) ?? '';
  const subject = formatIfPresent(alias) ?? formatIfPresent(key) ?? requestNumber;
  const value = formatValues(args);
  const separator = subject === '' || value === '' ? '' : isPlainWrite(args) ? '=' : ' ';
  const pieces = [`${subject}${separator}${value}`, value || requestNumber, ''];
  return pieces.map((words) => `${name} ${words}`.trim());
}

/** Formats the written value (`free→roadster` for a swap), then the other arguments. */
function formatValues({ content, value, comparand, ...others }: Fields): string {
  const written = formatIfPresent(content) ?? formatIfPresent(value);
  const before = formatIfPresent(comparand);
  const swap = before === null ? written : `${before}→${written ?? ''}`;
  const rest = Object.entries(others).map(([field, fieldValue]) => {
    const words = formatIfPresent(fieldValue);
    // A flag that is set: `NX`.
    if (fieldValue === true) return field;
    // The field name is redundant in `RemoveServer S2` and `add 1`.
    if (field.endsWith('Server') || isAmount(field, fieldValue)) return words;
    if (isRecordList(fieldValue))
      return count(fieldValue.length, field.replace(/ies$/, 'y').replace(/s$/, ''));
    return words === null ? null : `${field} ${words}`;
  });
  return [swap, ...rest].filter((words) => words !== null).join(' ');
}

function isSwap({ comparand }: Fields): boolean {
  return formatIfPresent(comparand) !== null;
}

function isPlainWrite(args: Fields): boolean {
  return !isSwap(args) && formatIfPresent(args['content'] ?? args['value']) !== null;
}

/**
 * Formats an operation's outcome. A swap shows only `ok`, because its label already has the old
 * value. A write shows the previous value, and a read shows the current one.
 */
function formatOutcome({ name, outcome, error, value, args, ended }: Operation): string {
  // The run was stopped before the operation ended.
  if (ended < 0) return '';
  if (outcome === 'info' && error === LEFT_OPEN) return 'unfinished';
  if (outcome === 'info') return error === '' ? 'unknown' : `unknown: ${error}`;
  if (outcome === 'fail') return error === '' ? 'failed' : error;
  const isRead = ['read', 'get'].includes(name) && !isPlainWrite(args);
  if (value === null && isRead) return '→ nothing';
  const isEcho = name === 'write' && value === args['value'];
  if (value === null || isSwap(args) || isEcho) return 'ok';
  // For numbered requests, show which request the reply belongs to.
  const answers = isObject(value) && 'number' in args ? formatIfPresent(value['number']) : null;
  if (answers !== null) return `→ reply ${answers}`;
  if (isRecordList(value)) return `→ ${count(value.length, 'result')}`;
  const writes = formatIfPresent(args['content']) !== null;
  return `${writes ? 'was' : '→'} ${formatValue(value) || 'empty'}`;
}

/** True for a list of records. They do not fit on the diagram, so they are only counted. */
function isRecordList(value: Json): value is readonly Json[] {
  return Array.isArray(value) && isObject((value as readonly Json[])[0] ?? null);
}
