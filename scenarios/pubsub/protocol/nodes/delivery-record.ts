/**
 * Delivery record: the numbers that were published in a run and those that each subscriber
 * received, derived from their operations.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { parseAddress, type NodeId } from '../../../../sim-core/base/names.ts';
import { createHistoryRecorder } from '../../../../sim-core/checkers/histories/history.ts';
import { serializeState, projectMap } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';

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
  /** By subscriber: the numbers that the publisher dropped because the queue was full. */
  readonly dropped: ReadonlyMap<NodeId, ReadonlySet<number>>;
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
  const dropped = new Map(subscribers.map((name) => [name, new Set<number>()]));
  return {
    published,
    dropped,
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
      return serializeState([history, numbers(published), bySubscriber, listening, dropped]);
    },
    see(event) {
      if (event.kind === 'begin' && event.type === 'receive') listening.add(event.node);
      if (event.kind === 'crash') listening.delete(event.node);
      const drop = readFact(event, 'dropped');
      if (drop?.why === 'full') {
        const number = history.operations.findLast(({ name }) => name === 'publish')?.args['value'];
        if (typeof number === 'number') dropped.get(parseAddress(drop.to).node)?.add(number);
      }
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

/** Lists each number that skips ahead, with the highest number received before it. */
export function listGaps(received: readonly NumberEvent[]): [NumberEvent, NumberEvent][] {
  const gaps: [NumberEvent, NumberEvent][] = [];
  let [highest] = received;
  for (const next of received) {
    // A lower number is a duplicate, or comes from a restarted publisher.
    if (!highest || next.number < highest.number) continue;
    if (highest.number + 1 < next.number) gaps.push([highest, next]);
    highest = next;
  }
  return gaps;
}

/** Keeps each number's first occurrence. A restarted publisher starts at 1 again. */
export function listDistinct(all: readonly NumberEvent[]): readonly NumberEvent[] {
  return all.filter((one) => all.find(({ number }) => number === one.number) === one);
}

/** Examples: "3", "3 and 4", "3 to 7". */
export function formatRange(from: number, to: number): string {
  if (from === to) return String(from);
  return `${from} ${from + 1 === to ? 'and' : 'to'} ${to}`;
}
