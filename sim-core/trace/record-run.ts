/**
 * The trace recorder of a simulated run. It stores a user's states and messages in plain
 * TypeScript's order (`base/plain-order.ts`), so that no reader of a trace sees `$exact`.
 */
import { dropExact, EXACT_FIELD } from '../base/exact.ts';
import { getFields, isObject } from '../base/fields.ts';
import { toPlainOrder } from '../base/plain-order.ts';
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

function mayHaveExact({ context, durable }: PartReading): boolean {
  if (EXACT_FIELD in context || '$runtime' in context) return true;
  return isObject(durable) && EXACT_FIELD in durable;
}

function orderPart(part: PartReading): PartReading {
  const context = getFields(toPlainOrder(part.context));
  return { ...part, context, durable: toPlainOrder(part.durable) };
}
