/**
 * Data for the states panel at one moment: each item's state and the node that set it, the occupied
 * slots, and the total work time so far.
 */
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { SlotsSpec, StatesTableSpec } from '../../../../sim-core/trace/guide.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { findStorageLanes } from '../../../session/tabs.ts';
import { buildWaitGraph } from '../../../model/trace-index/wait-graph.ts';
import type { DataFields } from '../../../model/text/format-data.ts';
import { storeFacts } from '../../../model/trace-index/store-facts.ts';
import { read } from '../../../model/shapes/shape.ts';

/** All times in this file are in microseconds. */
export interface ItemView {
  readonly name: string;
  readonly state: string;
  /** The node whose request set the state. */
  readonly by: string;
  readonly event: number;
  readonly at: number;
}

export interface Slots {
  readonly node: string;
  readonly title: string;
  readonly size: number;
  readonly taken: readonly Slot[];
  /** Names of the items that wait for a slot, in order. */
  readonly waiting: readonly string[];
}

interface Slot {
  readonly name: string;
  /** True if the slot's holder is blocked. */
  readonly waits: boolean;
}

export interface StatesView {
  readonly things: readonly ItemView[];
  readonly slots: readonly Slots[];
  readonly worked: number;
}

/** @param until the last event to include, or -1 before the first */
export function computeStates(
  { trace, momentAt }: Pick<OpenRecording, 'trace' | 'momentAt'>,
  until: number,
  table: StatesTableSpec,
): StatesView {
  const { pendingRequests, currentCalls } = buildWaitGraph(trace, until);
  const calls = currentCalls.filter(({ isDone }) => !isDone);
  const waiting = new Set([...pendingRequests, ...calls].map(({ by }) => by));
  const { nodes } = momentAt(until);
  const slots = table.slots.flatMap((one) =>
    findStorageLanes(trace, one.part).flatMap((lane): Slots[] => {
      const node = nodes[lane];
      const part = node?.state?.parts.find(({ name }) => name === one.part);
      return node && part && !node.down ? [readSlots(part.context, one, node.name)] : [];
    }),
  );
  const marked = slots.map((one) => ({ ...one, taken: one.taken.map(markWaiting(one, waiting)) }));
  return {
    things: listItems(trace, until, table),
    slots: marked,
    worked: computeWorkTime(trace, until, table),
  };
}

function listItems(
  trace: Trace,
  until: number,
  { key: end }: StatesTableSpec,
): readonly ItemView[] {
  const items = new Map<string, ItemView>();
  for (const fact of storeFacts(trace)) {
    if (fact.index > until) break;
    const { key, value } = readFact(fact, 'committed') ?? { key: '' };
    if (!key.endsWith(end)) continue;
    const name = key.slice(0, -end.length);
    // The request id `A:12` is A's twelfth request. A change within one process has no request id.
    const by = fact.request.split(':')[0] || fact.node;
    if (typeof value !== 'string') items.delete(name);
    else items.set(name, { name, state: value, by, event: fact.index, at: fact.at });
  }
  return [...items.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

export function readSlots(fields: DataFields, table: SlotsSpec, node: string): Slots {
  const names = (field: string) =>
    read([{ '*': 'string' }], fields[field]).map((one) => shortenName(one[table.name] ?? '', node));
  return {
    node,
    title: table.title,
    size: Number(fields[table.size] ?? 0),
    taken: names(table.taken).map((name) => ({ name, waits: false })),
    waiting: names(table.waiting),
  };
}

/** In the slots of node A, shortens `A: Q1` to `Q1`. */
function shortenName(name: string, node: string): string {
  return name.startsWith(`${node}: `) ? name.slice(node.length + 2) : name;
}

function markWaiting({ node }: Slots, waiting: ReadonlySet<string>) {
  return (slot: Slot): Slot => {
    return { ...slot, waits: waiting.has(slot.name) || waiting.has(`${node}: ${slot.name}`) };
  };
}

/** Returns the total duration of all operations, including running ones. */
function computeWorkTime(trace: Trace, until: number, { works }: StatesTableSpec): number {
  const lanes = new Set(findStorageLanes(trace, works.part));
  const begun = new Map<string, number>();
  let total = 0;
  for (let event = 0; event <= until; event++) {
    const kind = trace.kind(event);
    if ((kind !== 'begin' && kind !== 'end') || !lanes.has(trace.lane(event))) continue;
    const { node, n, at } = trace.event(event);
    const id = `${node}#${n}`;
    if (kind === 'begin') begun.set(id, at);
    else {
      total += at - (begun.get(id) ?? at);
      begun.delete(id);
    }
  }
  const now = until < 0 ? 0 : trace.at(until);
  return [...begun.values()].reduce((sum, at) => sum + now - at, total);
}
