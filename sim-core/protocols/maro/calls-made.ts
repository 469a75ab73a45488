/** Call log. Records the calls and work of a run from its operations. */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { asData, byKey } from '../../checkers/kept.ts';
import type { TraceEvent } from '../../trace/event.ts';

export interface Made {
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
export const WAITING: ReadonlySet<string> = new Set([
  'send',
  'scatter',
  'broadcast',
  'receive_by_id',
  'close',
]);

export class CallsMade {
  /** All calls, in start order. */
  readonly all: Made[] = [];
  private readonly open = new Map<string, number>();

  /** @returns the call that begins or ends with this event */
  see({ kind, node, type, n, index, at, request, why, data }: TraceEvent): Made | null {
    const name = `${node} ${n}`;
    if (kind === 'begin') {
      const { key } = data as { readonly key: string };
      const made = { node, name: type, key, request, begun: index, at, ...GOING_ON };
      this.open.set(name, this.all.length);
      this.all.push(made);
      return made;
    }
    const place = kind === 'end' ? this.open.get(name) : undefined;
    const begun = place === undefined ? undefined : this.all[place];
    if (place === undefined || !begun) return null;
    const { value = null, error = '' } = (data ?? {}) as { value?: unknown; error?: string };
    if (error === LEFT_OPEN) return null;
    const made = { ...begun, ended: index, outcome: why, value, error };
    this.all[place] = made;
    return made;
  }

  /** Returns each node's calls in order, without their return values. */
  state(): Json {
    return asData(
      byKey(this.open, (place) => {
        const { name, key, request, outcome } = this.all[place] ?? {};
        return [name, key, request, outcome];
      }),
    );
  }

  /** Calls that are currently blocked. */
  get waiting(): readonly Made[] {
    return this.all.filter(({ name, ended }) => ended < 0 && WAITING.has(name));
  }
}

/** The error that the kernel records for a call that is open at the end of the run. */
const LEFT_OPEN = 'still open at the end of the run';

const GOING_ON = { ended: -1, outcome: '', error: '', value: null };

export function workOf({ all }: CallsMade, node: NodeId): readonly Made[] {
  return all.filter((one) => one.node === node && one.name === 'work');
}
