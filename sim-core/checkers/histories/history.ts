/** Histories. A history is the list of a run's operations, recorded while the run executes. */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { OperationOutcome, TraceEvent } from '../../trace/event.ts';
import { serializeState, projectMap, type MonitorState } from '../claims/monitor-state.ts';

export interface HistoryOperation {
  readonly node: NodeId;
  readonly process: number;
  readonly name: string;
  readonly key: string;
  readonly args: { readonly [field: string]: Json };
  readonly request: string;
  /** Event index. Time in a history is the order of its events, so there are no ties. */
  readonly begun: number;
  /** `Infinity` while the operation is open, and forever if its outcome is unknown. */
  ended: number;
  outcome: OperationOutcome;
  value: Json;
  error: string;
  /**
   * Index of the event at which a store reported executing the operation, or -1. This hint at the
   * linearization point comes from the simulator, so imported histories lack it.
   */
  point: number;
}

export interface HistoryRecorder {
  readonly operations: readonly HistoryOperation[];
  /** Records the event. Returns the operation that the event ends, if any. */
  see(event: TraceEvent): HistoryOperation | null;
  /**
   * Returns the open operations. That is enough state for a monitor that checks each as it ends.
   */
  state(): Json;
  /**
   * Returns all operations, grouped by node. Each entry lists the operations that ended before it
   * began, and its position in its node's execution order. Execution order across nodes is omitted.
   */
  fullState(scope?: ComparisonScope): Json;
}

/** The operations that each operation is compared with. */
export type ComparisonScope = 'all' | 'those of its node';

export function createHistoryRecorder(): HistoryRecorder {
  const operations: HistoryOperation[] = [];
  const open = new Map<string, HistoryOperation>();
  const byRequest = new Map<string, HistoryOperation>();
  return {
    operations,
    state: () =>
      serializeState(
        projectMap(open, ({ name, key, args, request }) => ({ name, key, args, request })),
      ),
    fullState: (scope = 'all') =>
      serializeState([
        projectMap(open, (one) => findIndexInNode(one, operations)),
        groupByNode(operations, scope),
      ]),
    see(event) {
      if (event.kind === 'fact') {
        const requested = POINTS.has(event.type) ? byRequest.get(event.request) : undefined;
        // Only the first execution counts, so that the checker can detect the effects of later
        // ones.
        if (requested && requested.point < 0) requested.point = event.index;
        return null;
      }
      if (event.kind !== 'begin' && event.kind !== 'end') return null;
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

function groupByNode(
  operations: readonly HistoryOperation[],
  scope: ComparisonScope,
): MonitorState {
  const nodes = new Map<NodeId, MonitorState[]>();
  for (const operation of operations) {
    const { node, name, key, args, request, outcome, value, error, begun, point } = operation;
    const nodeOperations = operations.filter((one) => one.node === node);
    const before = (scope === 'all' ? operations : nodeOperations).filter(
      ({ ended }) => ended < begun,
    );
    const after = new Set(before.map((one) => `${one.node} ${findIndexInNode(one, operations)}`));
    const done = nodeOperations.filter((one) => 0 <= one.point && one.point <= point).length;
    const entry = { name, key, args, request, outcome, value, error, after, done };
    nodes.set(node, [...(nodes.get(node) ?? []), entry]);
  }
  return nodes;
}

/** Returns the operation's index among the operations of its node. */
function findIndexInNode(
  operation: HistoryOperation,
  operations: readonly HistoryOperation[],
): number {
  return operations.filter(({ node }) => node === operation.node).indexOf(operation);
}

/** Facts with which a store reports that it executed a request. */
export const POINT_FACTS = ['executed', 'committed', 'read'] as const;

/** The events that a history recorder needs. */
export const HISTORY_EVENTS = ['begin', 'end', ...POINT_FACTS] as const;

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
