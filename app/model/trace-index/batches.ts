/**
 * Message batches. A batch is an operation with a `messages` argument: the messages that a handler
 * received together once enough had arrived. Each entry's `id` matches the `message_id` in the body
 * of the network message that carried it.
 */
import type { Spans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { BatchMessage, MaroMessage } from '../../../scenarios/proxy/protocol/shown-data.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { read, type Shape } from '../shapes/shape.ts';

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

const MESSAGES = [{ id: 'json', source: 'string', tag: 'string' }] satisfies Shape<BatchMessage[]>;
const DELIVERY = { body: { message_id: 'string' } } satisfies Shape<{ body: MaroMessage }>;

const cache = new WeakMap<Spans, readonly Batch[]>();

/** Returns the batches in event order. Computed once per run. */
export function getBatches({ trace, spans }: TraceWithSpans): readonly Batch[] {
  return memoize(cache, spans, () =>
    spans.operations.flatMap(({ args, lane, begun }, operation): Batch[] => {
      const messages = read(MESSAGES, args['messages']);
      if (!messages.some(({ id }) => typeof id === 'string')) return [];
      const batched = messages.map(({ id, source, tag }) => {
        const arrived = findArrival({ trace, spans }, lane, String(id), begun);
        return { source, tag, arrived };
      });
      return [{ operation, messages: batched }];
    }),
  );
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
      const id = read(DELIVERY, trace.event(until).data).body.message_id;
      if (id === '') continue;
      const key = `${trace.lane(until)} ${id}`;
      byKey.set(
        key,
        [...(byKey.get(key) ?? []), until].sort((a, b) => a - b),
      );
    }
    return byKey;
  });
}
