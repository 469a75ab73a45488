/**
 * Sentences for the events of an annotated recording. Names and values come from a file, so they
 * are shown as they are, and long ones are cut.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import type { DisplayEvent } from '../../../sim-core/trace/trace.ts';
import { formatValue, getFields } from './format-data.ts';
import { MAX_VALUE_LENGTH, shorten } from './shorten.ts';

/**
 * Returns null for an event that reads the same as in a simulated run.
 * @param limit the maximum length of a value
 */
export function describeRecordedEvent(
  event: DisplayEvent,
  limit = MAX_VALUE_LENGTH,
): string | null {
  const { recorded, kind, node, peer, type, data } = event;
  if (!recorded) return null;
  const { content, subject } = recorded;
  if (kind === 'note') {
    const span = subject === '' ? '' : ` (in ${shorten(subject, limit)})`;
    return `${node}: ${shorten(formatValue(data), 2 * limit)}${span}`;
  }
  if (kind === 'begin' || kind === 'end') return describeCall(event, limit);
  if (kind !== 'send' && kind !== 'deliver') return null;
  if (content === 'log') {
    return kind === 'send' ? `${peer} heard from ${node}` : `${node} heard from ${peer}`;
  }
  const { type: named, ...others } = getFields(data);
  const fields = content === 'spans' ? '' : formatRawFields(named === type ? others : data);
  const message = `${shorten(type, limit)}${bracket(shorten(fields, limit))}`;
  const span = subject === '' || subject === type ? '' : ` (in ${shorten(subject, limit)})`;
  return kind === 'send'
    ? `${node} sent ${message} to ${peer}${span}`
    : `${node} received ${message} from ${peer}${span}`;
}

/** Formats an operation without its result: "cas on key 2 (from 1, to 4)". */
export function formatRecordedCall(
  { name, key, args }: { readonly name: string; readonly key: string; readonly args: Json },
  limit = MAX_VALUE_LENGTH,
): string {
  const { key: named, ...others } = getFields(args);
  const fields = formatRawFields(named !== undefined && formatValue(named) === key ? others : args);
  const target = key === '' ? '' : ` on key ${shorten(key, limit)}`;
  return `${shorten(name, limit)}${target}${bracket(shorten(fields, limit))}`;
}

/** Formats the value of an `end`. Returns null if it has none, which differs from a read of nil. */
export function formatRecordedResult({ data }: DisplayEvent): string | null {
  const { value } = getFields(data);
  return value === undefined ? null : formatRawValue(value ?? 'nil') || '""';
}

/** Formats a record's fields, including those that are null: "key 2, value null". */
export function formatRawFields(data: Json): string {
  const fields = Object.entries(getFields(data));
  return fields.map(([name, value]) => `${name} ${formatRawValue(value)}`).join(', ');
}

/** Returns a string unchanged, and anything else as JSON with spaces, at which a line can break. */
export function formatRawValue(value: Json): string {
  if (typeof value !== 'object') return String(value);
  return JSON.stringify(value, null, 1).replace(/(,?)\n */g, (_, comma) => (comma ? ', ' : ''));
}

function describeCall(event: DisplayEvent, limit: number): string {
  const { recorded, kind, node, type: name, why, data } = event;
  const isSpan = recorded?.content === 'spans';
  const { key = recorded?.subject ?? '', args = null, error } = getFields(data);
  const call = formatRecordedCall({ name, key: isSpan ? '' : formatValue(key), args }, limit);
  if (kind === 'begin') return `${node} ${isSpan ? 'starts' : 'calls'} ${call}`;
  const reason = error === undefined ? '' : `: ${shorten(formatValue(error), limit)}`;
  if (why === 'fail' || (isSpan && reason !== '')) return `${node}’s ${call} failed${reason}`;
  if (isSpan) return `${node}’s ${call} ${why === 'ok' ? 'ends' : 'has no recorded end'}`;
  if (why !== 'ok') return `${node}’s ${call} has an unknown outcome${reason}`;
  const result = formatRecordedResult(event);
  if (result === null) return `${node}’s ${call} succeeded`;
  return `${node}’s ${call} returned ${shorten(result, limit)}`;
}

function bracket(text: string): string {
  return text === '' ? '' : ` (${text})`;
}
