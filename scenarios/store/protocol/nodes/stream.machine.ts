/**
 * A client's stream handle: `open_stream`, `get_stream`, `set_stream_offset` and `close_stream`. It
 * sits between the program and the client library, and tracks the read offset.
 *
 *            open_stream               ok                get_stream
 *   closed --------------> opening --------> open <-------------------> reading
 *     ^                       |               |             ok             |
 *     |<----------------------+               |                            | conflict,
 *     |                                       |                            | alias_not_found
 *     +<-------------- close_stream ----------+----------- conflict <------+
 *
 * "Streaming will no longer be possible". After a conflict the program can only close the stream
 * and open a new one. The program chooses the new stream's offset.
 */
import { call, defineMachine, update, when } from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { StoreResult } from './messages.ts';

/** The manual's `stream_tracker`, without its buffer. */
export type Tracker = {
  readonly alias: string;
  readonly token: number;
  readonly current_offset: number;
  readonly entry_size: number;
};

/** A program's call to its stream on the same node. */
export type StreamCall =
  | { readonly type: 'open_stream'; readonly alias: string }
  | { readonly type: 'get_stream' }
  | { readonly type: 'set_stream_offset'; readonly offset: number }
  | { readonly type: 'close_stream' };

/** The result that the program gets, with the tracker's current state. */
export type StreamResult = Omit<StoreResult, 'operation'> &
  Pick<Tracker, 'current_offset' | 'entry_size'> & { readonly operation: StreamCall['type'] };

type Open = Extract<StreamCall, { type: 'open_stream' }>;
type Seek = Extract<StreamCall, { type: 'set_stream_offset' }>;

const stream = defineMachine<Tracker, StreamCall | StoreResult>()();

const closed: Tracker = { alias: '', token: 0, current_offset: 0, entry_size: 0 };

/** @param bufferSize maximum chunk size. The product's default is 1 MiB. */
export function streamMachine(bufferSize: number) {
  function next({ alias, token, current_offset: offset }: Tracker): PartCall {
    return invoke({ type: 'get_stream', alias, token, offset, buffer_size: bufferSize });
  }

  return stream.createMachine({
    id: 'stream',
    context: closed,
    initial: 'closed',
    states: {
      closed: {
        on: {
          open_stream: { target: 'opening', actions: [update(setAlias), call(open)] },
          get_stream: { actions: call(rejectWith('invalid_handle')) },
          set_stream_offset: { actions: call(rejectWith('invalid_handle')) },
          close_stream: { actions: call(rejectWith('invalid_handle')) },
        },
      },
      opening: {
        on: {
          result: [
            { guard: when(isOk), target: 'open', actions: [update(begin), call(forwardResult)] },
            { target: 'closed', actions: call(forwardResult) },
          ],
        },
      },
      open: {
        on: {
          get_stream: { target: 'reading', actions: call(next) },
          set_stream_offset: [
            { guard: when(isInBounds), actions: [update(seek), call(done)] },
            { actions: call(rejectWith('out_of_bounds')) },
          ],
          close_stream: { target: 'closed', actions: [update(resetTracker), call(done)] },
        },
      },
      reading: {
        on: {
          result: [
            { guard: when(isOk), target: 'open', actions: [update(advance), call(forwardResult)] },
            { guard: when(isInvalidated), target: 'conflict', actions: call(forwardResult) },
            { target: 'open', actions: call(forwardResult) },
          ],
        },
      },
      conflict: {
        on: {
          get_stream: { actions: call(rejectWith('conflict')) },
          set_stream_offset: { actions: call(rejectWith('conflict')) },
          close_stream: { target: 'closed', actions: [update(resetTracker), call(done)] },
        },
      },
    },
  });
}

function setAlias(_tracker: Tracker, { alias }: Open): Partial<Tracker> {
  return { alias };
}

function open({ alias }: Tracker): PartCall {
  return invoke({ type: 'open_stream', alias });
}

/** Calls the client library, which sends the request to the server. */
function invoke(request: PartCall['payload'] & object): PartCall {
  return { part: 'store', type: 'invoke', payload: { request } };
}

function isOk(_tracker: Tracker, { outcome }: StoreResult): boolean {
  return outcome === 'ok';
}

/** True if the entry was changed or removed. After a timeout the stream can still be read. */
function isInvalidated(_tracker: Tracker, { error }: StoreResult): boolean {
  return error === 'conflict' || error === 'alias_not_found';
}

function begin(_tracker: Tracker, { opened }: StoreResult): Partial<Tracker> {
  return { ...opened, current_offset: 0 };
}

function advance({ current_offset }: Tracker, { content }: StoreResult): Partial<Tracker> {
  return { current_offset: current_offset + (content ?? '').length };
}

/** "The offset may not point at or beyond the end of the entry." */
function isInBounds({ entry_size }: Tracker, { offset }: Seek): boolean {
  return 0 <= offset && offset < entry_size;
}

function seek(_tracker: Tracker, { offset }: Seek): Partial<Tracker> {
  return { current_offset: offset };
}

function resetTracker(): Partial<Tracker> {
  return closed;
}

// The fields of a result that is returned to the program.

type ResultFields = Pick<StoreResult, 'outcome' | 'error' | 'content'> & {
  readonly operation: string;
};

function createResult({ current_offset, entry_size }: Tracker, fields: ResultFields): PartCall {
  const { operation, outcome, error, content } = fields;
  const payload = { operation, outcome, error, content, current_offset, entry_size };
  return { part: 'program', type: 'result', payload };
}

function forwardResult(tracker: Tracker, result: StoreResult): PartCall {
  return createResult(tracker, result);
}

function done(tracker: Tracker, { type: operation }: StreamCall): PartCall {
  return createResult(tracker, { operation, outcome: 'ok', error: null, content: null });
}

function rejectWith(error: NonNullable<StoreResult['error']>) {
  function rejected(tracker: Tracker, { type: operation }: StreamCall): PartCall {
    return createResult(tracker, { operation, outcome: 'fail', error, content: null });
  }
  return rejected;
}
