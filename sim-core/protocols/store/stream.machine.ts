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
import { call, chartOf, update, when } from '../../kernel/chart.ts';
import type { PartCall } from '../../kernel/effects.ts';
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

const stream = chartOf<Tracker, StreamCall | StoreResult>()();

const closed: Tracker = { alias: '', token: 0, current_offset: 0, entry_size: 0 };

/** @param bufferSize maximum chunk size. The product's default is 1 MiB. */
export function streamChart(bufferSize: number) {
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
          open_stream: { target: 'opening', actions: [update(take), call(open)] },
          get_stream: { actions: call(refuse('invalid_handle')) },
          set_stream_offset: { actions: call(refuse('invalid_handle')) },
          close_stream: { actions: call(refuse('invalid_handle')) },
        },
      },
      opening: {
        on: {
          result: [
            { guard: when(isOk), target: 'open', actions: [update(begin), call(pass)] },
            { target: 'closed', actions: call(pass) },
          ],
        },
      },
      open: {
        on: {
          get_stream: { target: 'reading', actions: call(next) },
          set_stream_offset: [
            { guard: when(isWithin), actions: [update(seek), call(done)] },
            { actions: call(refuse('out_of_bounds')) },
          ],
          close_stream: { target: 'closed', actions: [update(forget), call(done)] },
        },
      },
      reading: {
        on: {
          result: [
            { guard: when(isOk), target: 'open', actions: [update(goOn), call(pass)] },
            { guard: when(isOver), target: 'conflict', actions: call(pass) },
            { target: 'open', actions: call(pass) },
          ],
        },
      },
      conflict: {
        on: {
          get_stream: { actions: call(refuse('conflict')) },
          set_stream_offset: { actions: call(refuse('conflict')) },
          close_stream: { target: 'closed', actions: [update(forget), call(done)] },
        },
      },
    },
  });
}

function take(_tracker: Tracker, { alias }: Open): Partial<Tracker> {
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
function isOver(_tracker: Tracker, { error }: StoreResult): boolean {
  return error === 'conflict' || error === 'alias_not_found';
}

function begin(_tracker: Tracker, { opened }: StoreResult): Partial<Tracker> {
  return { ...opened, current_offset: 0 };
}

function goOn({ current_offset }: Tracker, { content }: StoreResult): Partial<Tracker> {
  return { current_offset: current_offset + (content ?? '').length };
}

/** "The offset may not point at or beyond the end of the entry." */
function isWithin({ entry_size }: Tracker, { offset }: Seek): boolean {
  return 0 <= offset && offset < entry_size;
}

function seek(_tracker: Tracker, { offset }: Seek): Partial<Tracker> {
  return { current_offset: offset };
}

function forget(): Partial<Tracker> {
  return closed;
}

// The fields of a result that is returned to the program.

type Told = Pick<StoreResult, 'outcome' | 'error' | 'content'> & { readonly operation: string };

function tell({ current_offset, entry_size }: Tracker, told: Told): PartCall {
  const { operation, outcome, error, content } = told;
  const payload = { operation, outcome, error, content, current_offset, entry_size };
  return { part: 'program', type: 'result', payload };
}

function pass(tracker: Tracker, result: StoreResult): PartCall {
  return tell(tracker, result);
}

function done(tracker: Tracker, { type: operation }: StreamCall): PartCall {
  return tell(tracker, { operation, outcome: 'ok', error: null, content: null });
}

function refuse(error: NonNullable<StoreResult['error']>) {
  function refused(tracker: Tracker, { type: operation }: StreamCall): PartCall {
    return tell(tracker, { operation, outcome: 'fail', error, content: null });
  }
  return refused;
}
