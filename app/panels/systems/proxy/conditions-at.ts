/**
 * Register table at one moment. Each event's condition is a tree. Each leaf (unit) has a message
 * queue and a required count. Messages that the last push passed to a handler are still shown in
 * their units.
 */
import {
  countQueued,
  isWanted,
  computeNeed,
  push,
  type RegisteredEvent,
  type TableMessage,
  type Table,
} from '../../../../scenarios/proxy/conditions/register-table.ts';
import { formatEvent } from '../../../../scenarios/proxy/conditions/parse-event.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { RegisterTable } from '../../../../scenarios/proxy/protocol/shown-data.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { findStorageLanes } from '../../../session/tabs.ts';
import { findArrival, getBatches } from '../../../model/trace-index/batches.ts';
import { read } from '../../../model/shapes/shape.ts';
import type { PartLocation } from '../../../model/trace-index/field-steps.ts';
import { PUSH, readTable, type Condition, type Message } from './table-state.ts';

/** A message that was pushed to the table. */
export interface PushedMessage {
  readonly message: Message;
  readonly lane: number;
  /** The `push` call. */
  readonly event: number;
  /** The delivery event, or the `push` call if there is none. */
  readonly arrived: number;
}

export interface TableView {
  readonly node: string;
  readonly lane: number;
  readonly table: Table<Message>;
  readonly events: readonly EventView[];
  /** The error from the last call to the table, if any. */
  readonly failure: RegisterTable['failure'];
  /** All pushes in the run, including later ones. */
  readonly pushes: readonly PushedMessage[];
  /** Received messages that no condition will ever match. */
  readonly unwanted: readonly PushedMessage[];
  /** Batches so far, in order. */
  readonly batches: readonly BatchView[];
}

export interface EventView {
  /** Name of the event's handler. */
  readonly name: string;
  /** The condition in the input field's syntax. */
  readonly text: string;
  /** Null if the event was not registered. */
  readonly tree: ConditionView | null;
  /** True if the last message fired the event. */
  readonly fires: boolean;
}

export type ConditionView = UnitView | GroupView;

interface GroupView {
  readonly operation: 'AND' | 'OR';
  readonly parts: readonly ConditionView[];
}

export interface UnitView {
  readonly unit: string;
  /** Null if the count cannot be computed, in which case the table fails. */
  readonly need: number | null;
  readonly there: number;
  /** The count as written, if it exceeds the number of peers. */
  readonly cutFrom: number | null;
  /** Messages that were just passed to the handler. */
  readonly taken: readonly PushedMessage[];
  readonly waiting: readonly PushedMessage[];
}

interface BatchView {
  readonly handler: string;
  /** The handler call. */
  readonly event: number;
  readonly messages: readonly TableMessage[];
}

type RunData = Pick<OpenRecording, 'trace' | 'spans' | 'momentAt'>;

/** @param until the last event to include, or -1 before the first */
export function computeTables(run: RunData, until: number, part: string): readonly TableView[] {
  const allMessages = findPushes(run, part);
  return findStorageLanes(run.trace, part).flatMap((lane): TableView[] => {
    const context = findContext(run, { lane, part }, until);
    if (!context) return [];
    const { peers, rules, events, failure } = context;
    const table: Table<Message> = { peers, rules, events };
    const pushes = allMessages.filter((one) => one.lane === lane);
    const received = pushes.filter(({ event }) => event <= until);
    const last = received.at(-1);
    const before = last ? findContext(run, { lane, part }, last.event) : null;
    const asked = last && before ? push(before, last.message).events : [];
    const unwanted =
      events.length === 0 ? [] : received.filter((one) => !isWanted(table, one.message));
    return [
      {
        node: run.trace.nodes[lane]?.name ?? '',
        lane,
        table,
        failure,
        pushes,
        unwanted,
        events: context.handlers.map(({ name, event }) => {
          const fires = context.batches.some((batch) => batch.name === name);
          const now = events.find((one) => one.name === name);
          const queued = fires ? asked.find((one) => one.name === name) : now;
          const tree =
            now && queued ? buildTree(now.condition, { table, received, now, queued }) : null;
          return { name, text: formatEvent(event), tree, fires };
        }),
        batches: listBatches(run, lane, until),
      },
    ];
  });
}

interface TreeInput {
  readonly table: Table<Message>;
  readonly received: readonly PushedMessage[];
  readonly now: RegisteredEvent<Message>;
  /** The event's queues when the table was last queried. */
  readonly queued: RegisteredEvent<Message>;
}

function buildTree(condition: Condition, asked: TreeInput): ConditionView {
  if ('parts' in condition) {
    return { ...condition, parts: condition.parts.map((part) => buildTree(part, asked)) };
  }
  const { table, received, now, queued } = asked;
  const { unit } = condition;
  const need = computeNeed(table, condition);
  const waiting = now.queues[unit] ?? [];
  const taken = without(queued.queues[unit] ?? [], waiting);
  const pushed = (message: Message) =>
    received.findLast((one) => one.message.message_id === message.message_id) ?? [];
  return {
    unit,
    need: need.ok ? need.value : null,
    cutFrom:
      need.ok && !condition.percent && need.value < condition.amount ? condition.amount : null,
    there: countQueued(taken.length > 0 ? taken : waiting, table.rules.counts),
    taken: taken.flatMap(pushed),
    waiting: waiting.flatMap(pushed),
  };
}

/** Multiset difference. A message that arrived twice counts twice. */
function without(allMessages: readonly Message[], rest: readonly Message[]): readonly Message[] {
  const remainingIds = rest.map(({ message_id }) => message_id);
  const taken = allMessages.toReversed().filter(({ message_id }) => {
    const place = remainingIds.lastIndexOf(message_id);
    if (place >= 0) remainingIds.splice(place, 1);
    return place < 0;
  });
  return taken.toReversed();
}

/**
 * Returns the table's context at an event. For a process that has exited, returns the last context
 * before the exit, because the table is usually the cause.
 */
function findContext({ trace }: RunData, { lane, part }: PartLocation, event: number) {
  let last = event;
  while (last >= 0) {
    const found = trace.stateAt(lane, last)?.parts.find(({ name }) => name === part);
    if (found && 'handlers' in found.context) return readTable(found.context);
    while (last >= 0 && !(trace.kind(last) === 'crash' && trace.lane(last) === lane)) last--;
    last--;
  }
  return null;
}

const cache = new WeakMap<Trace, Map<string, readonly PushedMessage[]>>();

/** Returns all calls of `push` on this part, in order. Cached per run. */
function findPushes(run: RunData, part: string): readonly PushedMessage[] {
  const { trace } = run;
  const ofTrace = memoize(cache, trace, () => new Map<string, readonly PushedMessage[]>());
  return memoize(ofTrace, part, () => {
    const found: PushedMessage[] = [];
    for (let event = 0; event < trace.length; event++) {
      if (trace.kind(event) !== 'call' || trace.type(event) !== 'push') continue;
      const { data, peerPart } = trace.event(event);
      if (peerPart !== part) continue;
      const { message } = read(PUSH, data);
      const lane = trace.lane(event);
      const arrived = findArrival(run, lane, message.message_id, event);
      found.push({ message, lane, event, arrived: arrived < 0 ? event : arrived });
    }
    return found;
  });
}

function listBatches(run: RunData, lane: number, until: number): readonly BatchView[] {
  return getBatches(run).flatMap(({ operation, messages }): BatchView[] => {
    const call = run.spans.operations[operation];
    if (!call || call.lane !== lane || call.begun > until) return [];
    return [{ handler: call.name, event: call.begun, messages }];
  });
}
