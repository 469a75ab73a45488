/**
 * The reader of drawings. A fact from a recording or from the sandbox may have any fields, so every
 * view reads drawings through `readDrawing`.
 */
import { getFields } from '../base/text/fields.ts';
import type { Json } from '../base/json.ts';
import { VERTEX_STYLES, type Drawing } from '../kernel/parts/drawing.ts';
import type { TraceEvent } from './event.ts';

export type { Drawing };

/** Returns null if the event is not a well-formed drawing. */
export function readDrawing(event: Pick<TraceEvent, 'kind' | 'type' | 'data'>): Drawing | null {
  if (event.kind !== 'fact' || event.type !== 'drawn') return null;
  const { shape, text, name, nodes, reading, uncertainty, truth, id, label, style, from, to } =
    getFields(event.data);
  switch (shape) {
    case 'value':
    case 'flag':
      return isText(text) ? { shape, text } : null;
    case 'span start':
    case 'span end':
      if (isText(name) && getFields(event.data)['isRequest'] === true)
        return { shape, name, isRequest: true };
      return isText(name) ? { shape, name } : null;
    case 'cut':
      return isText(name) ? { shape, name } : null;
    case 'clock':
      return isTime(reading) && isTime(uncertainty) && uncertainty >= 0
        ? { shape, reading, uncertainty }
        : null;
    case 'quorum':
      return isText(name) && Array.isArray(nodes) && nodes.every(isText)
        ? { shape, name, nodes }
        : null;
    case 'traitor':
      return { shape };
    case 'lie':
      return isText(truth) ? { shape, truth } : null;
    case 'vertex': {
      const known = VERTEX_STYLES.find((one) => one === style);
      return isText(id) && isText(label) && known ? { shape, id, label, style: known } : null;
    }
    case 'edge':
      return isText(from) && isText(to) && isText(label) ? { shape, from, to, label } : null;
    default:
      return null;
  }
}

function isText(value: Json | undefined): value is string {
  return typeof value === 'string';
}

function isTime(value: Json | undefined): value is number {
  return Number.isFinite(value);
}
