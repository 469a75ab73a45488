/**
 * Message batches. A batch is an operation with a `messages` argument: the messages that a handler
 * received together once enough had arrived. Each entry's `id` matches the `message_id` in the body
 * of the network message that carried it.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import type { Spans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { getFields } from '../text/format-data.ts';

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

type TraceWithSpans = { readonly trace: Trace; readonly spans: Spans };

const cache = new WeakMap<Spans, readonly Batch[]>();

/** Returns the batches in event order. Computed once per run. */
export function getBatches({ trace, spans }: TraceWithSpans): readonly Batch[] {
  return memoize(cache, spans, () =>
    spans.operations.flatMap(({ args, lane, begun }, operation): Batch[] => {
      const { messages } = args;
      if (!Array.isArray(messages) || !messages.some(hasId)) return [];
      const batched = messages.map((message: Json) => {
        const { id, source, tag } = getFields(message);
        const arrived = findArrival({ trace, spans }, lane, String(id), begun);
        return { source: String(source), tag: String(tag), arrived };
      });
      return [{ operation, messages: batched }];
    }),
  );
}

function hasId(message: Json): boolean {
  return typeof getFields(message)['id'] === 'string';
}

/** Returns the last delivery of this message id to a lane before an event, or -1. */
export function findArrival(run: TraceWithSpans, lane: number, id: string, before: number): number {
  const deliveries = indexArrivals(run).get(`${lane} ${id}`);
  return deliveries?.findLast((event) => event < before) ?? -1;
}

const arrivals = new WeakMap<Spans, ReadonlyMap<string, readonly number[]>>();

/** Indexes deliveries by lane and message id. Computed on first use. */
function indexArrivals({ trace, spans }: TraceWithSpans): ReadonlyMap<string, readonly number[]> {
  return memoize(arrivals, spans, () => {
    const byKey = new Map<string, number[]>();
    for (const { until, fate } of spans.messages) {
      if (fate !== 'delivered') continue;
      const id = getFields(getFields(trace.event(until).data)['body'] ?? null)['message_id'];
      if (typeof id !== 'string') continue;
      const key = `${trace.lane(until)} ${id}`;
      byKey.set(
        key,
        [...(byKey.get(key) ?? []), until].sort((a, b) => a - b),
      );
    }
    return byKey;
  });
}
