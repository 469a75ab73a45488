/**
 * Delivery record: the numbers that were published in a run and those that each subscriber
 * received, derived from their operations.
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { createHistoryRecorder } from '../../checkers/history.ts';
import { serializeState, projectMap } from '../../checkers/monitor-state.ts';
import type { TraceEvent } from '../../trace/event.ts';

/** A number, and the index of the event in which it was published or received. */
export interface NumberEvent {
  readonly number: number;
  readonly event: number;
}

export interface DeliveryRecord {
  /** In publication order. */
  readonly published: readonly NumberEvent[];
  /** By subscriber, in order of receipt. */
  readonly received: ReadonlyMap<NodeId, readonly NumberEvent[]>;
  /** Subscribers that have called `receive` and have not crashed since. */
  readonly listening: ReadonlySet<NodeId>;
  /** True if the subscriber was waiting for a message at this event, or called `receive` later. */
  receivesAfter(subscriber: NodeId, event: number): boolean;
  see(event: TraceEvent): void;
  state(): Json;
}

/** @param subscribers the nodes that should receive the messages */
export function recordDeliveries(subscribers: readonly NodeId[]): DeliveryRecord {
  const history = createHistoryRecorder();
  const published: NumberEvent[] = [];
  const received = new Map<NodeId, NumberEvent[]>(subscribers.map((name) => [name, []]));
  const listening = new Set<NodeId>();
  return {
    published,
    received,
    listening,
    receivesAfter: (subscriber, event) =>
      history.operations.some(({ node, name, ended }) => {
        return node === subscriber && name === 'receive' && ended > event;
      }),
    state() {
      const numbers = (news: readonly NumberEvent[]) => news.map(({ number }) => number);
      const last = published.at(-1)?.event ?? -1;
      const bySubscriber = projectMap(received, (got, subscriber) => {
        const calls = history.operations.filter(
          ({ node, name }) => node === subscriber && name === 'receive',
        );
        const pending = calls.filter(({ ended }) => ended === Infinity).length;
        return [numbers(got), pending, calls.some(({ ended }) => ended > last)];
      });
      return serializeState([history, numbers(published), bySubscriber, listening]);
    },
    see(event) {
      if (event.kind === 'begin' && event.type === 'receive') listening.add(event.node);
      if (event.kind === 'crash') listening.delete(event.node);
      const ended = history.see(event);
      if (ended?.outcome !== 'ok') return;
      const { node, name, args, value } = ended;
      const number = name === 'publish' ? args['value'] : value;
      // Ignores other messages, such as `hello`.
      if (typeof number !== 'number') return;
      const list = name === 'publish' ? published : received.get(node);
      list?.push({ number, event: event.index });
    },
  };
}

/** Finds the first two consecutively received numbers that have a gap between them. */
export function findFirstGap(
  received: readonly NumberEvent[],
): readonly [NumberEvent, NumberEvent] | null {
  for (const [index, next] of received.entries()) {
    const before = received[index - 1];
    // A lower number is not a gap, because a restarted publisher starts at 1 again.
    if (before && before.number + 1 < next.number) return [before, next];
  }
  return null;
}

/** Examples: "3", "3 and 4", "3 to 7". */
export function formatRange(from: number, to: number): string {
  if (from === to) return String(from);
  return `${from} ${from + 1 === to ? 'and' : 'to'} ${to}`;
}
