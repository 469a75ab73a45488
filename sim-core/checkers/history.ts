/** A history: the operations of a run, gathered while it goes on. Checkers judge histories. */
import type { Json } from '../base/json.ts';
import type { NodeId } from '../base/names.ts';
import type { OperationOutcome, TraceEvent } from '../trace/event.ts';
import { asData, byKey, type Keepable } from './kept.ts';

export interface HistoryOperation {
  readonly node: NodeId;
  readonly process: number;
  readonly name: string;
  readonly key: string;
  readonly args: { readonly [field: string]: Json };
  readonly request: string;
  /** Event numbers: the time of a history is the order of its events, so there are no ties. */
  readonly begun: number;
  /** `Infinity` while it is open, and for good if its outcome is unknown. */
  ended: number;
  outcome: OperationOutcome;
  value: Json;
  error: string;
  /**
   * The event at which a store says that it carried the operation out, or -1: a hint, from a
   * simulator that sees everything. No history from elsewhere has it.
   */
  point: number;
}

export interface History {
  readonly operations: readonly HistoryOperation[];
  /** Takes the event in. Returns the operation that it ended, if it ended one. */
  see(event: TraceEvent): HistoryOperation | null;
  /** The operations that are open: all that a monitor needs who looks at each when it ends. */
  kept(): Json;
  /**
   * All operations by node, each with those that had ended before it began, and its place among
   * those of its node that were carried out. Of other nodes it tells no more of their order.
   */
  keptWhole(among?: Compared): Json;
}

/** With which others an operation is compared. */
export type Compared = 'all' | 'those of its node';

export function gatherHistory(): History {
  const operations: HistoryOperation[] = [];
  const open = new Map<string, HistoryOperation>();
  const byRequest = new Map<string, HistoryOperation>();
  return {
    operations,
    kept: () =>
      asData(byKey(open, ({ name, key, args, request }) => ({ name, key, args, request }))),
    keptWhole: (among = 'all') =>
      asData([byKey(open, (one) => placeOf(one, operations)), byNode(operations, among)]),
    see(event) {
      if (event.kind === 'fact') {
        const asked = POINTS.has(event.type) ? byRequest.get(event.request) : undefined;
        // Carried out more than once, it counts the first time: later ones are to be found wrong.
        if (asked && asked.point < 0) asked.point = event.index;
        return null;
      }
      const id = `${event.node} ${event.n}`;
      if (event.kind === 'begin') {
        const operation = begun(event);
        operations.push(operation);
        open.set(id, operation);
        if (event.request !== '') byRequest.set(event.request, operation);
      }
      const operation = event.kind === 'end' ? open.get(id) : undefined;
      if (!operation) return null;
      open.delete(id);
      finish(operation, event);
      return operation;
    },
  };
}

export function hasReply({ outcome }: HistoryOperation): boolean {
  return outcome === 'ok' || outcome === 'fail';
}

function byNode(operations: readonly HistoryOperation[], among: Compared): Keepable {
  const nodes = new Map<NodeId, Keepable[]>();
  for (const operation of operations) {
    const { node, name, key, args, request, outcome, value, error, begun, point } = operation;
    const own = operations.filter((one) => one.node === node);
    const before = (among === 'all' ? operations : own).filter(({ ended }) => ended < begun);
    const after = new Set(before.map((one) => `${one.node} ${placeOf(one, operations)}`));
    const done = own.filter((one) => 0 <= one.point && one.point <= point).length;
    const kept = { name, key, args, request, outcome, value, error, after, done };
    nodes.set(node, [...(nodes.get(node) ?? []), kept]);
  }
  return nodes;
}

/** Among those of its node. */
function placeOf(operation: HistoryOperation, operations: readonly HistoryOperation[]): number {
  return operations.filter(({ node }) => node === operation.node).indexOf(operation);
}

/** Facts of a store that carries out a request. */
export const POINT_FACTS = ['executed', 'committed', 'read'] as const;

const POINTS: ReadonlySet<string> = new Set(POINT_FACTS);

function begun({ node, type, data, request, index }: TraceEvent): HistoryOperation {
  const { process, key, args } = data as unknown as Pick<
    HistoryOperation,
    'process' | 'key' | 'args'
  >;
  return {
    node,
    process,
    name: type,
    key,
    args,
    request,
    begun: index,
    ended: Infinity,
    outcome: 'info',
    value: null,
    error: '',
    point: -1,
  };
}

function finish(operation: HistoryOperation, { why, data, index }: TraceEvent): void {
  const { value, error } = data as { readonly value?: Json; readonly error?: string };
  operation.outcome = why as OperationOutcome;
  operation.value = value ?? null;
  operation.error = error ?? '';
  if (why !== 'info') operation.ended = index;
}
