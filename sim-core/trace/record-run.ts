/**
 * The trace recorder of a simulated run. It stores a user's states and messages in plain
 * TypeScript's order (`base/plain-order.ts`), so that no reader of a trace sees `$exact`.
 */
import { DISK, dropExact, EXACT_FIELD } from '../base/exact.ts';
import { getFields, getOwn, isObject } from '../base/fields.ts';
import { toPlainOrder, tryPlainOrder } from '../base/plain-order.ts';
import type { PartReading } from '../kernel/recorder.ts';
import type { NodeInfo } from './columns.ts';
import { recordTrace, type TraceRecorder } from './record.ts';

/** A history keeps the sorted values, which its checker compares. */
const HISTORY: readonly string[] = ['begin', 'end', 'fact'];

export function recordRun(nodes: readonly NodeInfo[]): TraceRecorder {
  const recorder = recordTrace(nodes);
  return {
    ...recorder,
    event(event) {
      if (!event.text.includes(EXACT_FIELD)) return recorder.event(event);
      const data = HISTORY.includes(event.kind) ? dropExact(event.data) : toPlainOrder(event.data);
      recorder.event(data === event.data ? event : { ...event, data, text: JSON.stringify(data) });
    },
    settled(step, node) {
      const { parts } = node;
      const ordered = parts.some(mayHaveExact) ? { ...node, parts: parts.map(orderPart) } : node;
      recorder.settled?.(step, ordered);
    },
  };
}

const GHOST = '$ghost';

function mayHaveExact({ context, durable }: PartReading): boolean {
  if (EXACT_FIELD in context || '$runtime' in context || GHOST in context) return true;
  return isObject(durable) && (EXACT_FIELD in durable || GHOST in durable);
}

/**
 * A step that only reorders a durable field writes nothing, so the ghost has the latest order. A
 * crash moves the ghost to the disk.
 */
function orderPart(part: PartReading): PartReading {
  const context = getFields(toPlainOrder(part.context));
  if (!isObject(part.durable)) return { ...part, context };
  const ghost = getFields(part.context[GHOST] ?? part.durable[GHOST] ?? null);
  const exact = getFields(ghost[DISK] ?? null);
  const fields = Object.entries(getFields(toPlainOrder(part.durable))).map(([field, written]) => {
    const latest = getOwn(exact, field);
    return [field, latest === undefined ? written : (tryPlainOrder(written, latest) ?? written)];
  });
  return { ...part, context, durable: Object.fromEntries(fields) };
}
