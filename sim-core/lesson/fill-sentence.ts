/** Placeholders in a story's sentences and captions, which name an event's nodes and values. */
import { getFields } from '../base/fields.ts';
import type { Json } from '../base/json.ts';
import { formatBriefly } from '../trace/display-message.ts';
import type { TraceEvent } from '../trace/event.ts';

/** Text in backquotes is code, and may have braces of its own. */
const PLACEHOLDER = /`[^`]*`|\{([a-zA-Z]\w*(?:\.\w+)*)\}/g;

/**
 * Fills in `{node}`, `{peer}` and paths into the event's data, such as `{entry.term}`. Returns null
 * if the event lacks one of them.
 */
export function fillSentence(text: string, { node, peer, data }: TraceEvent): string | null {
  const fields: Json = { ...getFields(data), node, peer };
  let isComplete = true;
  const filled = text.replace(PLACEHOLDER, (whole, path: string | undefined) => {
    if (path === undefined) return whole;
    const value = path.split('.').reduce<Json | undefined>(readField, fields);
    if (value === undefined || value === '') isComplete = false;
    return formatBriefly(value);
  });
  return isComplete ? filled : null;
}

function readField(value: Json | undefined, name: string): Json | undefined {
  return Array.isArray(value) ? value[Number(name)] : getFields(value ?? null)[name];
}
