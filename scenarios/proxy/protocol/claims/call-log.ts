/** Call log. Records the calls and work of a run from its operations. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { serializeState, projectMap } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { LEFT_OPEN, type TraceEvent } from '../../../../sim-core/trace/event.ts';

export interface CallRecord {
  readonly node: NodeId;
  /** `send`, `work`, or a handler's name. */
  readonly name: string;
  readonly key: string;
  readonly request: string;
  readonly begun: number;
  readonly at: number;
  /** Index of the end event, or -1 while the call is in progress. */
  readonly ended: number;
  /** `ok` or `fail`, or `info` if the process crashed. */
  readonly outcome: string;
  readonly error: string;
  readonly value: unknown;
}

/** Proxy calls that block. */
export const BLOCKING_CALLS: ReadonlySet<string> = new Set([
  'send',
  'scatter',
  'broadcast',
  'receive_by_id',
  'close',
]);

export class CallLog {
  /** All calls, in start order. */
  readonly all: CallRecord[] = [];
  private readonly open = new Map<string, number>();

  /** @returns the call that begins or ends with this event */
  see({ kind, node, type, n, index, at, request, why, data }: TraceEvent): CallRecord | null {
    const name = `${node} ${n}`;
    if (kind === 'begin') {
      const { key } = data as { readonly key: string };
      const record = { node, name: type, key, request, begun: index, at, ...IN_PROGRESS };
      this.open.set(name, this.all.length);
      this.all.push(record);
      return record;
    }
    const position = kind === 'end' ? this.open.get(name) : undefined;
    const begun = position === undefined ? undefined : this.all[position];
    if (position === undefined || !begun) return null;
    const { value = null, error = '' } = (data ?? {}) as { value?: unknown; error?: string };
    if (error === LEFT_OPEN) return null;
    const record = { ...begun, ended: index, outcome: why, value, error };
    this.all[position] = record;
    return record;
  }

  /** Returns each node's calls in order, without their return values. */
  state(): Json {
    return serializeState(
      projectMap(this.open, (position) => {
        const { name, key, request, outcome } = this.all[position] ?? {};
        return [name, key, request, outcome];
      }),
    );
  }

  /** Calls that are currently blocked. */
  get waiting(): readonly CallRecord[] {
    return this.all.filter(({ name, ended }) => ended < 0 && BLOCKING_CALLS.has(name));
  }
}

const IN_PROGRESS = { ended: -1, outcome: '', error: '', value: null };

export function listWork({ all }: CallLog, node: NodeId): readonly CallRecord[] {
  return all.filter((one) => one.node === node && one.name === 'work');
}
