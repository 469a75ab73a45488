/**
 * Register table at one moment. Each event's condition is a tree of units, each with a required
 * count and a queue. Messages that the last push passed to a handler are still shown in their
 * units.
 */
import type {
  Condition,
  EventWritten,
  TableError,
} from '../../../../sim-core/conditions/condition.ts';
import {
  countedIn,
  isWanted,
  needOf,
  push,
  type Registered,
  type Sent,
  type Table,
} from '../../../../sim-core/conditions/register-table.ts';
import { typedFrom } from '../../../../sim-core/conditions/typed.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { once } from '../../../page/once.ts';
import type { OpenRecording } from '../../../run/open-run.ts';
import { keepersOf } from '../../../session/tabs.ts';
import { arrivalOf, batchesOf } from '../../../survey/batches.ts';
import { fieldsOf } from '../../../words/words.ts';

interface Message extends Sent {
  readonly message_id: string;
}

/** A message that was pushed to the table. */
export interface Pushed {
  readonly message: Message;
  readonly lane: number;
  /** The `push` call. */
  readonly event: number;
  /** The delivery event, or the `push` call if there is none. */
  readonly arrived: number;
}

export interface TableNow {
  readonly node: string;
  readonly lane: number;
  readonly table: Table<Message>;
  readonly events: readonly EventNow[];
  /** The error from the last call to the table, if any. */
  readonly failure: TableError | null;
  /** All pushes in the run, including later ones. */
  readonly pushes: readonly Pushed[];
  /** Received messages that no condition will ever match. */
  readonly unwanted: readonly Pushed[];
  /** Batches so far, in order. */
  readonly batches: readonly BatchNow[];
}

export interface EventNow {
  /** Name of the event's handler. */
  readonly name: string;
  /** The condition in the input field's syntax. */
  readonly text: string;
  /** Null if the event was not registered. */
  readonly tree: TreeNow | null;
  /** True if the last message fired the event. */
  readonly fires: boolean;
}

export type TreeNow = UnitNow | GroupNow;

interface GroupNow {
  readonly operation: 'AND' | 'OR';
  readonly parts: readonly TreeNow[];
}

export interface UnitNow {
  readonly unit: string;
  /** Null if the count cannot be computed, in which case the table fails. */
  readonly need: number | null;
  readonly there: number;
  /** The count as written, if it exceeds the number of peers. */
  readonly cutFrom: number | null;
  /** Messages that were just passed to the handler. */
  readonly taken: readonly Pushed[];
  readonly waiting: readonly Pushed[];
}

interface BatchNow {
  readonly handler: string;
  /** The handler call. */
  readonly event: number;
  readonly messages: readonly Sent[];
}

type Told = Pick<OpenRecording, 'trace' | 'spans' | 'momentAt'>;

/** The part's context. */
type Kept = Table<Message> & {
  readonly handlers: readonly (readonly [name: string, event: EventWritten])[];
  /** The events that the last message fired. */
  readonly batches: readonly { readonly name: string }[];
  readonly failure: TableError | null;
};

/** @param until the last event to include, or -1 before the first */
export function tablesAt(run: Told, until: number, part: string): readonly TableNow[] {
  const all = pushesOf(run, part);
  return keepersOf(run.trace, part).flatMap((lane): TableNow[] => {
    const kept = keptAt(run, { lane, part }, until);
    if (!kept) return [];
    const { peers, rules, events, failure } = kept;
    const table: Table<Message> = { peers, rules, events };
    const pushes = all.filter((one) => one.lane === lane);
    const come = pushes.filter(({ event }) => event <= until);
    const last = come.at(-1);
    const before = last ? keptAt(run, { lane, part }, last.event) : null;
    const asked = last && before ? push(before, last.message).events : [];
    const unwanted = events.length === 0 ? [] : come.filter((one) => !isWanted(table, one.message));
    return [
      {
        node: run.trace.nodes[lane]?.name ?? '',
        lane,
        table,
        failure,
        pushes,
        unwanted,
        events: kept.handlers.map(([name, event]) => {
          const fires = kept.batches.some((batch) => batch.name === name);
          const now = events.find((one) => one.name === name);
          const queued = fires ? asked.find((one) => one.name === name) : now;
          const tree =
            now && queued ? treeOf(now.condition, { table, received: come, now, queued }) : null;
          return { name, text: typedFrom(event), tree, fires };
        }),
        batches: batchesAt(run, lane, until),
      },
    ];
  });
}

interface Asked {
  readonly table: Table<Message>;
  readonly received: readonly Pushed[];
  readonly now: Registered<Message>;
  /** The event's queues when the table was last queried. */
  readonly queued: Registered<Message>;
}

function treeOf(condition: Condition, asked: Asked): TreeNow {
  if ('parts' in condition) {
    return { ...condition, parts: condition.parts.map((part) => treeOf(part, asked)) };
  }
  const { table, received, now, queued } = asked;
  const { unit } = condition;
  const need = needOf(table, condition);
  const waiting = now.queues[unit] ?? [];
  const taken = without(queued.queues[unit] ?? [], waiting);
  const pushed = (message: Message) =>
    received.findLast((one) => one.message.message_id === message.message_id) ?? [];
  return {
    unit,
    need: need.ok ? need.value : null,
    cutFrom:
      need.ok && !condition.percent && need.value < condition.amount ? condition.amount : null,
    there: countedIn(taken.length > 0 ? taken : waiting, table.rules.counts),
    taken: taken.flatMap(pushed),
    waiting: waiting.flatMap(pushed),
  };
}

/** Multiset difference. A message that arrived twice counts twice. */
function without(all: readonly Message[], rest: readonly Message[]): readonly Message[] {
  const left = rest.map(({ message_id }) => message_id);
  const taken = all.toReversed().filter(({ message_id }) => {
    const place = left.lastIndexOf(message_id);
    if (place >= 0) left.splice(place, 1);
    return place < 0;
  });
  return taken.toReversed();
}

interface Place {
  readonly lane: number;
  readonly part: string;
}

/**
 * For a process that has exited, returns its last state. The table is usually the cause of the
 * exit.
 */
function keptAt({ trace }: Told, { lane, part }: Place, event: number): Kept | null {
  let last = event;
  while (last >= 0) {
    const found = trace.stateAt(lane, last)?.parts.find(({ name }) => name === part);
    // The guide declares this shape, and `lessons.slow.test.ts` checks it.
    if (found && 'handlers' in found.context) return found.context as unknown as Kept;
    while (last >= 0 && !(trace.kind(last) === 'crash' && trace.lane(last) === lane)) last--;
    last--;
  }
  return null;
}

const known = new WeakMap<Trace, Map<string, readonly Pushed[]>>();

/** Returns all calls of `push` on this part, in order. Cached per run. */
function pushesOf(run: Told, part: string): readonly Pushed[] {
  const { trace } = run;
  const ofTrace = once(known, trace, () => new Map<string, readonly Pushed[]>());
  return once(ofTrace, part, () => {
    const found: Pushed[] = [];
    for (let event = 0; event < trace.length; event++) {
      if (trace.kind(event) !== 'call' || trace.type(event) !== 'push') continue;
      const { data, peerPart } = trace.event(event);
      if (peerPart !== part) continue;
      const message = fieldsOf(data)['message'] as unknown as Message;
      const lane = trace.lane(event);
      const arrived = arrivalOf(run, lane, message.message_id, event);
      found.push({ message, lane, event, arrived: arrived < 0 ? event : arrived });
    }
    return found;
  });
}

function batchesAt(run: Told, lane: number, until: number): readonly BatchNow[] {
  return batchesOf(run).flatMap(({ operation, messages }): BatchNow[] => {
    const call = run.spans.operations[operation];
    if (!call || call.lane !== lane || call.begun > until) return [];
    return [{ handler: call.name, event: call.begun, messages }];
  });
}
