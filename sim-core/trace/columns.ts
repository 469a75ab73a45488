/**
 * Columnar trace format: typed arrays, name tables and one text buffer. It contains no functions or
 * state machines, so a worker can transfer it to the page without copying.
 *
 *     event    at kind place peer type n cause detail
 *                                                │
 *     details   copy request why text  ◀─────────┘   deduplicated: all heartbeats share a row
 *                      │      │   │
 *     texts    ◀───────┴──────┴───┘                  deduplicated
 *        ▲
 *        └──── values  ◀──── states                  what a step changed: `step`, `slot`, `value`
 */
import type { NodeId } from '../base/names.ts';
import type { Instant } from '../base/time.ts';
import type { Annotations } from './annotations.ts';
import type { Guide } from './guide.ts';

/** A numeric column with the narrowest element type that fits its largest value. */
export type NarrowArray = Uint8Array | Uint16Array | Uint32Array;

/** The times of events. They have 32 bits unless the run lasts over 71 minutes. */
export type Times = Uint32Array | Float64Array;

export interface TraceData {
  /** Nodes in lane order. */
  readonly nodes: readonly NodeInfo[];
  /** The lanes as the diagram draws them, from the top. Defaults to the order of `nodes`. */
  readonly laneOrder?: readonly number[];
  /** Event locations by number: "node/part", "node/", "/key" for a timer, or "". */
  readonly places: readonly string[];
  readonly types: readonly string[];
  readonly length: number;
  /** End time of the run, plus the margin of `getEndMargin`. */
  readonly ends: Instant;
  readonly at: Times;
  /** Index into EVENT_KINDS. */
  readonly kind: Uint8Array;
  readonly place: NarrowArray;
  readonly peer: NarrowArray;
  readonly type: NarrowArray;
  readonly n: NarrowArray;
  readonly cause: Int32Array;
  /** Reference to the event's other fields (see `details.ts`), or 0 if it has none. */
  readonly detail: Uint32Array;
  /** Four words per row. */
  readonly details: Uint32Array;
  readonly states: StateTable;
  readonly values: ValueTable;
  readonly texts: TextTable;
  /** A checkpoint every 256 fingerprinted events: the event's index and both halves of the hash. */
  readonly marks: Uint32Array;
  /** Display names and hints. Omitted if the protocol's own names are clear enough. */
  readonly guide?: Guide;
  /** Present if the trace comes from a recording that has annotations. */
  readonly annotations?: Annotations;
  /** Set if the run follows a list of steps. */
  readonly isStepwise?: true;
  /** The state that the violated claims of a user's protocol read. The diagram shows it. */
  readonly claimReads?: readonly ClaimRead[];
}

/** Returns the microseconds by which a trace outlasts its run, so that final values have room. */
export function getEndMargin(data: Pick<TraceData, 'isStepwise' | 'claimReads'>): number {
  return data.isStepwise || data.claimReads ? 1 : 0;
}

/** A value in a node's state that a claim's condition read. */
export interface ClaimRead {
  readonly claim: string;
  readonly node: NodeId;
  readonly part: string;
  /** A field of the part's context, or '' for the state of its machine. */
  readonly field: string;
  /** The value's name in the diagram. */
  readonly name: string;
}

export interface NodeInfo {
  readonly name: NodeId;
  readonly group: string;
  readonly parts: readonly string[];
  /** The thread that runs each part. '' stands for the node's only thread. */
  readonly threads: readonly string[];
}

/** Concatenated texts. Row i spans `starts[i]` to `starts[i + 1]`. Row 0 is the empty string. */
export interface TextTable {
  readonly bytes: Uint8Array;
  readonly starts: Uint32Array;
}

/**
 * Node states. A slot is one field of one node: slot s is `fields[s]` of node `node[s]` (an index
 * into `nodes`). Row i records that step `step[i]` wrote `value[i]` to `slot[i]`. The value is a
 * reference into the value table, or 0 if the field was removed.
 */
export interface StateTable {
  /** Field paths, with their segments joined by `FIELD_SEPARATOR`. */
  readonly fields: readonly string[];
  readonly node: Uint16Array;
  readonly step: Uint32Array;
  readonly slot: NarrowArray;
  readonly value: Uint32Array;
}

/** Not a space, because instances of a part are named by their keys, which may contain spaces. */
export const FIELD_SEPARATOR = '\n';

/** True if some part has a context field with this name. */
export function hasField({ fields }: StateTable, field: string): boolean {
  return fields.some((name) =>
    name.endsWith(`${FIELD_SEPARATOR}context${FIELD_SEPARATOR}${field}`),
  );
}

/** Lists and objects, stored as references to their contents. See `values.ts`. */
export interface ValueTable {
  readonly refs: Uint32Array;
  readonly starts: Uint32Array;
}

/** The buffers of a trace, which can be transferred instead of copied. */
export function getBuffers(data: TraceData): ArrayBufferLike[] {
  const { at, kind, place, peer, type, n, cause, detail, details, marks } = data;
  const { states, values, texts } = data;
  const columns = [at, kind, place, peer, type, n, cause, detail, details, marks];
  const tables = [states.node, states.step, states.slot, states.value, values.refs, values.starts];
  return [...columns, ...tables, texts.bytes, texts.starts].map(({ buffer }) => buffer);
}

/** Returns the size of a trace in bytes, excluding the name tables. */
export function getTraceSize(data: TraceData): number {
  return getBuffers(data).reduce((sum, buffer) => sum + buffer.byteLength, 0);
}
