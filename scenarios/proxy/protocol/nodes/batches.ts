/** Handler batches, extracted from the handlers' operations in a trace. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';

export interface HandlerCall {
  readonly node: NodeId;
  readonly handler: string;
  readonly event: number;
  readonly messages: readonly BatchMessage[];
}

export interface BatchMessage {
  readonly source: string;
  readonly tag: string;
  readonly id: string;
  readonly payload: Json;
}

/** Returns the handler call that begins at this event, or null. */
export function getHandlerCall({ kind, node, type, index, data }: TraceEvent): HandlerCall | null {
  if (kind !== 'begin') return null;
  const { args } = data as unknown as {
    readonly args: { readonly messages?: readonly BatchMessage[] };
  };
  return args.messages ? { node, handler: type, event: index, messages: args.messages } : null;
}

/** Example: "worker_1, worker_1 and worker_2". */
export function formatSenders(messages: readonly BatchMessage[]): string {
  return messages.length === 0 ? 'none' : formatList(messages.map(({ source }) => source));
}
