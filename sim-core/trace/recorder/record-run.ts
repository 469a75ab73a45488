/**
 * The trace recorder of a simulated run. It stores a user's states and messages in plain
 * TypeScript's order (`conventions/plain-order.ts`), so that no reader of a trace sees `$exact`.
 */
import { dropExact, EXACT_FIELD } from '../../conventions/exact.ts';
import { getFields, isObject } from '../../base/text/fields.ts';
import { canonical } from '../../base/json.ts';
import { toPlainOrder } from '../../conventions/plain-order.ts';
import type { NodeReading, PartReading } from '../../kernel/events/recorder.ts';
import type { NodeInfo } from '../columns.ts';
import type { TraceEvent } from '../event.ts';
import { recordTrace, type TraceRecorder } from './record.ts';

/** A history keeps the sorted values, which its checker compares. */
const HISTORY: readonly string[] = ['begin', 'end', 'fact'];

export function recordRun(nodes: readonly NodeInfo[]): TraceRecorder {
  const recorder = recordTrace(nodes);
  return {
    ...recorder,
    event: (event) => recorder.event(toShownEvent(event)),
    settled: (step, node) => recorder.settled?.(step, toShownNode(node)),
  };
}

/** Returns the event as a trace has it. */
export function toShownEvent(event: TraceEvent): TraceEvent {
  if (!event.text.includes(EXACT_FIELD)) return event;
  const isSorted = HISTORY.includes(event.kind);
  const data = isSorted ? dropExact(event.data) : toPlainOrder(event.data);
  if (data === event.data) return event;
  return { ...event, data, text: isSorted ? canonical(data) : JSON.stringify(data) };
}

export function toShownNode(node: NodeReading): NodeReading {
  return node.parts.some(mayHaveExact) ? { ...node, parts: node.parts.map(orderPart) } : node;
}

function mayHaveExact({ context, durable }: PartReading): boolean {
  if (EXACT_FIELD in context || '$runtime' in context) return true;
  return isObject(durable) && EXACT_FIELD in durable;
}

function orderPart(part: PartReading): PartReading {
  const context = getFields(toPlainOrder(part.context));
  return { ...part, context, durable: toPlainOrder(part.durable) };
}
