/**
 * Dispatch loop, as MARO runs it around a register table (`dist`, `launch`). It reads a message,
 * pushes it, polls the table, and calls the handlers in turn. No message is read while a handler
 * runs.
 *
 *   joining --> registering --> acting --> receiving --> pushing --> acting ...
 *                                  |          ^
 *                                  +--a batch--> handling --> calling ... --> acting
 *
 * The loop has no `try`, so an exception terminates the process.
 */
import type { AnyStateMachine } from 'xstate';
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Batch } from '../../conditions/register-table.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import {
  begin,
  call,
  defineMachine,
  end,
  fact,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Begin, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { definePart, type Part } from '../../../../sim-core/kernel/parts/part.ts';
import { TABLE_ERROR, UNCAUGHT } from '../nodes/errors.ts';
import {
  exitWith,
  makeProxy,
  pushMessage,
  receive,
  registerAll,
  type Message,
  type Result,
} from '../nodes/calls.ts';

export interface DispatchOptions {
  /** Time that a handler spends on a batch. */
  readonly work: Range;
  /** Calls to make before the first read, and the delay before them. */
  readonly first?: readonly PartCall[];
  readonly starts?: Micros;
  /**
   * The point at which `dist` calls its handlers incorrectly: on every message, or when an event
   * completes.
   */
  readonly breaks?: 'at a message' | 'at an event' | undefined;
  /**
   * True if the loop catches the table's exceptions and continues. By default the process exits.
   */
  readonly catches?: boolean;
  /** Calls that a handler makes, in order, after its work. */
  readonly calls?: (handled: HandlerInput) => readonly PartCall[];
}

interface HandlerInput {
  readonly handler: string;
  readonly messages: readonly Message[];
  /** Number of batches handled before this one. */
  readonly before: number;
}

type Loop = {
  readonly message: Message | null;
  readonly batches: readonly Batch<Message>[];
  readonly todo: readonly PartCall[];
  readonly handled: number;
};

const { createMachine } = defineMachine<Loop, Result>()('work', 'start');

export function dispatching(options: DispatchOptions): Part {
  const { work, first = [], calls = () => [], catches = false, breaks, starts = 0 } = options;
  const raisesTypeError = (_loop: Loop, { value }: Result): boolean =>
    breaks === 'at a message' ||
    (breaks === 'at an event' && (value as readonly unknown[]).length > 0);
  const onError = catches ? 'receiving' : 'failed';
  const start = (): Partial<Loop> => ({ todo: first });
  const finish = ({ batches, handled }: Loop): Partial<Loop> => {
    const [batch, ...others] = batches;
    const { name: handler = '', messages = [] } = batch ?? {};
    const todo = calls({ handler, messages, before: handled });
    return { batches: others, handled: handled + 1, todo };
  };
  // The cast is needed because XState infers the machine's type from a literal, and cannot type the
  // functions defined above.
  const machine = (createMachine as unknown as (config: object) => AnyStateMachine)({
    id: 'loop',
    context: { message: null, batches: [], todo: [], handled: 0 },
    initial: 'joining',
    states: {
      joining: { entry: call(makeProxy), on: { result: 'registering' } },
      registering: {
        entry: call(registerAll),
        on: {
          result: [
            { guard: when(isError), target: 'failed', actions: fact(reportError) },
            { target: starts > 0 ? 'starting' : 'acting', actions: update(start) },
          ],
        },
      },
      ...(starts > 0 ? { starting: { after: { start: 'acting' } } } : {}),
      acting: {
        always: [
          { guard: when(hasPendingCall), target: 'calling' },
          { guard: when(hasBatch), target: 'handling', actions: begin(handlerOperation) },
          { target: 'receiving' },
        ],
      },
      calling: {
        entry: call(nextCall),
        on: { result: { target: 'acting', actions: update(popCall) } },
      },
      handling: {
        after: {
          work: {
            target: 'acting',
            actions: [end(() => ({ outcome: 'ok' })), update(finish)],
          },
        },
      },
      receiving: {
        entry: call(() => receive()),
        on: { result: { target: 'pushing', actions: update(storeMessage) } },
      },
      pushing: {
        entry: call(pushToTable),
        on: {
          result: [
            { guard: when(isError), target: onError, actions: fact(reportError) },
            { guard: when(raisesTypeError), target: 'failed' },
            { target: 'acting', actions: update(storeBatches) },
          ],
        },
      },
      failed: { entry: call(() => exitWith(UNCAUGHT)) },
    },
  });
  const timers = { work, ...(starts > 0 ? { start: { low: starts, high: starts } } : {}) };
  return definePart({ name: 'program', machine, timers, durable: [] });
}

function isError(_loop: Loop, { error }: Result): boolean {
  return error !== '';
}

/** Reports an exception before the process exits. */
function reportError(_loop: Loop, { error, code }: Result): Fact {
  return { fact: 'noticed', about: TABLE_ERROR, value: code === 0 ? error : `${error} ${code}` };
}

function hasPendingCall({ todo }: Loop): boolean {
  return todo.length > 0;
}

function nextCall({ todo }: Loop): readonly PartCall[] {
  return todo.slice(0, 1);
}

function popCall({ todo }: Loop): Partial<Loop> {
  return { todo: todo.slice(1) };
}

function hasBatch({ batches }: Loop): boolean {
  return batches.length > 0;
}

/** Describes a handler call as an operation, with the messages that it receives. */
function handlerOperation({ batches: [batch] }: Loop): Begin {
  const messages = (batch?.messages ?? []).map(({ source, tag, message_id: id, payload }) => {
    return { source, tag, id, payload };
  });
  return { operation: batch?.name ?? '', key: '', args: { messages } };
}

function storeMessage(_loop: Loop, { value }: Result): Partial<Loop> {
  return { message: value as Message };
}

function pushToTable({ message }: Loop): PartCall {
  return pushMessage(message as Message);
}

function storeBatches(_loop: Loop, { value }: Result): Partial<Loop> {
  return { batches: value as unknown as readonly Batch<Message>[] };
}
