/** Compact formatting of data for sentences and lists, without quotes. */
import { formatData as formatPacked, isAtomic } from '../../../sim-core/conventions/packed.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import { ms, seconds, formatTime, type Micros } from '../../../sim-core/base/time.ts';
import type { Content } from '../../../sim-core/trace/annotations.ts';
import type { DisplayNames } from '../../../sim-core/trace/guide.ts';
import { displayTimer, displayValues } from '../../../sim-core/trace/display-message.ts';
import type { Operation } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { getFields } from '../../../sim-core/base/text/fields.ts';
import { read } from '../shapes/shape.ts';
import { ENTRY, COMMAND } from '../shapes/raft.ts';

export { getFields, type Fields as DataFields } from '../../../sim-core/base/text/fields.ts';

/** Returns a string unchanged and anything else as JSON. */
export function formatValue(value: Json): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** Formats the non-null fields: `alias car, content roadster`. */
export function formatFields(data: Json): string {
  const present = Object.entries(getFields(data)).filter(([, value]) => value !== null);
  return present.map(([field, value]) => formatField(field, value)).join(', ');
}

/** Formats the arguments of an operation: `alias car`, or `1` for `add`. */
export function formatArguments(args: Json): string {
  const [first, ...others] = Object.entries(getFields(args));
  const isBare = first !== undefined && others.length === 0 && isAmount(...first);
  return isBare ? formatValue(first[1]) : formatFields(args);
}

/**
 * Maximum length of a list in characters. A longer list is shown as a count, except in the
 * inspector.
 */
const MAX_LIST_LENGTH = 80;

/**
 * Returns `term 3`, `no entries` for an empty list, and `4 entries` or `log of 4` for a long one.
 */
function formatField(field: string, value: Json): string {
  if (!Array.isArray(value)) return `${field} ${formatData(value)}`;
  if (value.length === 0) return `no ${field}`;
  const words = formatData(value);
  const isLong = value.length > 1 && words.length > MAX_LIST_LENGTH;
  if (!isLong) return `${field} ${words}`;
  return field.endsWith('s') ? `${value.length} ${field}` : `${field} of ${value.length}`;
}

/** Formats an operation's result. A record is shown as its fields, unless it only wraps one. */
export function formatResult(value: Json): string {
  const { result = null, ...others } = getFields(value);
  if (result !== null && formatFields(others) === '') return formatData(result);
  return formatFields(value) || formatValue(value);
}

/** Formats any data. A nested record is shown as its fields in parentheses. */
export function formatData(data: Json): string {
  if (isAtomic(data)) return formatPacked(data);
  if (Array.isArray(data)) return `[${data.map((each) => formatData(each as Json)).join(', ')}]`;
  if (data === null || typeof data !== 'object') return data === null ? 'none' : formatValue(data);
  const { op, command, term, sequenceNum } = getFields(data);
  if (typeof op === 'string') return formatCommand(data);
  if ((command ?? null) !== null && sequenceNum !== undefined) return formatClientCommand(data);
  if (command !== undefined && typeof term === 'number') {
    return `${formatMembershipChange(data) ?? formatClientCommand(command)} of term ` + `${term}`;
  }
  const words = formatFields(data);
  return words === '' ? 'nothing' : `(${words})`;
}

/** Returns the formatter of states and payloads. A user's own data is shown as it is. */
export function getFormatter({ data }: Trace): (value: Json) => string {
  if (data.annotations) return formatValue;
  return data.guide?.words?.isLiteral ? formatPacked : formatData;
}

/** Formats a log entry's command: `write 3`. An entry without a command is a leader's no-op. */
export function formatCommand(command: Json | undefined): string {
  if (command === undefined || command === null) return 'no-op';
  const inner = getFields(command)['command'] ?? command;
  const { op, ...others } = getFields(inner);
  return op === undefined
    ? formatData(inner)
    : [op, ...Object.values(others)].map(formatData).join(' ');
}

/** Fields whose value alone identifies a `write` or an `add`. */
const VALUES = ['value', 'by'];

/** Names an entry by its value if that is enough (`3`), otherwise by its command (`claim W1`). */
export function formatEntryName(command: Json | undefined): string {
  const { op, ...others } = getFields(getFields(command ?? null)['command'] ?? command ?? null);
  const args = Object.entries(others);
  const isPlain = args.length > 0 && args.every(([field]) => VALUES.includes(field));
  return op === undefined || !isPlain
    ? formatCommand(command)
    : args.map(([, value]) => formatData(value)).join(' ');
}

/**
 * Names a membership change by its effect (`+S4`, `−S2`) or by the new voters. Returns null for
 * other entries.
 */
export function formatMembershipChange(entry: Json): string | null {
  const { command, configuration } = read(ENTRY, entry);
  const { voters, outgoing, learners } = configuration;
  if (voters.length === 0) return null;
  const { newServer, oldServer } = read(COMMAND, command).command;
  if (!(oldServer || newServer) || outgoing.length > 0) return voters.join(' ');
  if (oldServer) return `−${oldServer}`;
  return learners.includes(newServer) ? `learner ${newServer}` : `+${newServer}`;
}

/** Formats a command with its client and sequence number: `write 3 (A#2)`. */
function formatClientCommand(command: Json | undefined): string {
  const { clientId, sequenceNum } = read(COMMAND, command);
  if (clientId === '' || sequenceNum === null) return formatCommand(command);
  return `${formatCommand(command)} (${clientId}#${formatValue(sequenceNum)})`;
}

/** Returns a timer's display name, without its part: `raft/heartbeat` is `heartbeat`. */
export function formatTimerName(name: string, words?: DisplayNames): string {
  return displayTimer(name.slice(name.lastIndexOf('/') + 1), words);
}

/** Returns the display name of an event kind. */
export function formatKind(kind: string, content: Content = 'messages'): string {
  return KIND_NAMES.get(`${content} ${kind}`) ?? KIND_NAMES.get(kind) ?? kind;
}

const KIND_NAMES = new Map([
  ['weather', 'network conditions'],
  ['begin', 'start of a call'],
  ['end', 'end of a call'],
  ['fact', 'fact reported by a node'],
  ['spans begin', 'start of a span'],
  ['spans end', 'end of a span'],
  ['spans note', 'span event'],
  ['log note', 'log entry'],
]);

/** Returns an operation with display names in its arguments, result and error. */
export function displayOperation(operation: Operation, words?: DisplayNames): Operation {
  if (!words?.values) return operation;
  return {
    ...operation,
    args: getFields(displayValues(operation.args, words)),
    value: displayValues(operation.value, words),
    error: formatValue(displayValues(operation.error, words)),
  };
}

/** True for the argument of `add 1`, which is shown without its field name. */
export function isAmount(field: string, value: Json): boolean {
  return field === 'by' && typeof value === 'number';
}

/** Joins each number to its unit with a non-breaking space. */
export function joinUnits(words: string): string {
  return words.replace(/(?<=\d) (?=(?:µs|ms|s)\b)/g, '\u00a0');
}

/** Formats a time as "12.345 ms" or "60.062 s". From ten seconds on, rounds to milliseconds. */
export function formatShortTime(micros: Micros): string {
  return formatTime(micros < seconds(10) ? micros : ms(Math.round(micros / 1000)));
}
