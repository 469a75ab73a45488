/**
 * Message batches. A batch is an operation with a `messages` argument: the messages that a handler
 * received together once enough had arrived. A message sent over the network has the same id in its
 * body.
 */
import type { Json } from '../../sim-core/base/json.ts';
import type { Spans } from '../../sim-core/trace/spans.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { once } from '../page/once.ts';
import { fieldsOf } from '../words/words.ts';

export interface Batch {
  /** Index among the run's operations. */
  readonly operation: number;
  readonly messages: readonly BatchedMessage[];
}

interface BatchedMessage {
  readonly source: string;
  readonly tag: string;
  /** Index of the delivery event, or -1 if the message did not cross the network. */
  readonly arrived: number;
}

type Told = { readonly trace: Trace; readonly spans: Spans };

const known = new WeakMap<Spans, readonly Batch[]>();

/** Returns the drops in event order. Computed once per run. */
export function batchesOf({ trace, spans }: Told): readonly Batch[] {
  return once(known, spans, () =>
    spans.operations.flatMap(({ args, lane, begun }, operation): Batch[] => {
      const { messages } = args;
      if (!Array.isArray(messages) || !messages.some(hasId)) return [];
      const batched = messages.map((message: Json) => {
        const { id, source, tag } = fieldsOf(message);
        const arrived = arrivalOf({ trace, spans }, lane, String(id), begun);
        return { source: String(source), tag: String(tag), arrived };
      });
      return [{ operation, messages: batched }];
    }),
  );
}

function hasId(message: Json): boolean {
  return typeof fieldsOf(message)['id'] === 'string';
}

/** Returns the last delivery of this message id to a lane before an event, or -1. */
export function arrivalOf(told: Told, lane: number, id: string, before: number): number {
  const all = arrivalsOf(told).get(`${lane} ${id}`);
  return all?.findLast((event) => event < before) ?? -1;
}

const arrivals = new WeakMap<Spans, ReadonlyMap<string, readonly number[]>>();

/** Indexes deliveries by lane and message id. Computed on first use. */
function arrivalsOf({ trace, spans }: Told): ReadonlyMap<string, readonly number[]> {
  return once(arrivals, spans, () => {
    const found = new Map<string, number[]>();
    for (const { until, fate } of spans.messages) {
      if (fate !== 'delivered') continue;
      const id = fieldsOf(fieldsOf(trace.event(until).data)['body'] ?? null)['message_id'];
      if (typeof id !== 'string') continue;
      const key = `${trace.lane(until)} ${id}`;
      found.set(
        key,
        [...(found.get(key) ?? []), until].sort((a, b) => a - b),
      );
    }
    return found;
  });
}
