/**
 * Requests and replies of the wrpme entry store. Names come from the C API of 2012, without the
 * prefix, and from 1.0.0 (2013) for `remove_if` and `get_remove`. An alias is an entry's key.
 * Contents are strings.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { ErrorName } from './errors.ts';
import type { StreamInfo, StreamRequest } from './streaming.ts';

/** Operations on a single entry. */
export const OPERATIONS = [
  'put',
  'get',
  'update',
  'get_update',
  'compare_and_swap',
  'remove',
  'remove_if',
  'get_remove',
  'open_stream',
  'get_stream',
] as const;

export type OperationName = (typeof OPERATIONS)[number];

export type StoreError = Extract<
  ErrorName,
  | 'alias_already_exists'
  | 'alias_not_found'
  | 'unmatched_content'
  | 'no_memory'
  // Stream errors.
  | 'conflict'
  | 'out_of_bounds'
  | 'invalid_handle'
  // Hive errors. The call was not executed.
  | 'unstable_hive'
  | 'wrong_peer'
  | 'try_again'
  | 'skipped'
>;

/** A request from the client library to the server. */
export type StoreRequest =
  | {
      readonly type: 'put';
      readonly alias: string;
      readonly content: string;
      /** The entry's lifetime from now. If omitted, it never expires. See `expiry.ts`. */
      readonly expires?: Micros;
    }
  | { readonly type: 'get'; readonly alias: string }
  | { readonly type: 'update'; readonly alias: string; readonly content: string }
  | { readonly type: 'get_update'; readonly alias: string; readonly content: string }
  | {
      readonly type: 'compare_and_swap';
      readonly alias: string;
      readonly content: string;
      readonly comparand: string;
    }
  | { readonly type: 'remove'; readonly alias: string }
  | { readonly type: 'remove_if'; readonly alias: string; readonly comparand: string }
  | { readonly type: 'get_remove'; readonly alias: string }
  | StreamRequest;

/** A reply, with an error name or null, and the content if the call returns one. */
export interface Reply {
  readonly type: 'reply';
  readonly error: StoreError | null;
  /** The content that was read or replaced. Null if the call returns none. */
  readonly content: string | null;
  /** Only in replies to `open_stream`. */
  readonly opened?: StreamInfo;
}

/** A received message, with its sender, request id and reply address. */
export type Received<M> = M & {
  readonly from: string;
  readonly request: string;
  readonly replyTo: string;
};

/** A program's call to the client library on the same node. */
export type ProgramCall = {
  readonly type: 'invoke';
  readonly request: StoreRequest;
  /** The part that gets the result. The default is the node's only program, or its stream. */
  readonly caller?: string;
};

/** The result that the client library returns to the program. */
export interface StoreResult {
  readonly type: 'result';
  readonly operation: OperationName | 'run_batch' | 'remove_all';
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly error: StoreError | 'timeout' | null;
  readonly content: string | null;
  readonly opened?: StreamInfo;
  /** For a batch, the result of each operation. */
  readonly results?: readonly Pick<StoreResult, 'error' | 'content'>[];
}

/** Returns a request's fields without its type. */
export function getFields(request: StoreRequest): Payload {
  const { type: _type, ...fields } = request;
  return fields;
}
