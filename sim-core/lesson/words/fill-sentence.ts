/** Placeholders in a story's sentences and captions, which name an event's nodes and values. */
import { getFields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { matchesFields, type Pattern } from '../../kernel/events/pattern.ts';
import { formatBriefly } from '../../trace/display-message.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { Trace } from '../../trace/trace.ts';
import type { Beat } from '../lesson.ts';

/** Text in backquotes is code, and may have braces of its own. */
const PLACEHOLDER = /`[^`]*`|\{([a-zA-Z]\w*(?:\.\w+)*)\}/g;

/**
 * Fills in `{node}`, `{peer}`, `{part}`, `{peerPart}` and paths into the event's data, such as
 * `{entry.term}`. A path that starts with a name in `earlier` reads that event instead. Returns
 * null if a value is missing.
 */
export function fillSentence(
  text: string,
  trace: Pick<Trace, 'event'>,
  event: number,
  earlier: Beat['earlier'] = {},
): string | null {
  const others = Object.entries(earlier).map(([name, pattern]): [string, Json] => {
    const latest = findLatest(pattern, trace, event);
    return [name, latest && readEvent(latest)];
  });
  const fields: Json = { ...readEvent(trace.event(event)), ...Object.fromEntries(others) };
  let isComplete = true;
  const filled = text.replace(PLACEHOLDER, (whole, path: string | undefined) => {
    if (path === undefined) return whole;
    const value = path.split('.').reduce<Json | undefined>(readField, fields);
    if (value === undefined || value === '') isComplete = false;
    return formatBriefly(value);
  });
  return isComplete ? filled : null;
}

function readEvent({ node, peer, part, peerPart, data }: TraceEvent): Record<string, Json> {
  return { part, peerPart, ...getFields(data), node, peer };
}

/** Returns the event that a pattern in a beat's `earlier` names. */
export function findLatest(
  pattern: Pattern,
  trace: Pick<Trace, 'event'>,
  last: number,
): TraceEvent | null {
  for (let index = last; index >= 0; index--) {
    const event = trace.event(index);
    if (matchesFields(pattern, event)) return event;
  }
  return null;
}

function readField(value: Json | undefined, name: string): Json | undefined {
  return Array.isArray(value) ? value[Number(name)] : getFields(value ?? null)[name];
}
