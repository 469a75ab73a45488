/**
 * Worker program. It reads a task, works on it and replies. It reads nothing while it works.
 *
 *   receiving --task--> working --> replying --> receiving ...
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, type ProgramState } from '../../../shared/program/index.ts';
import {
  isend,
  makeProxy,
  receive,
  reply,
  type Message,
  type Reply,
  type Result,
} from '../nodes/calls.ts';

export interface ServingOptions {
  readonly work: Range;
  /** True if the worker acknowledges a task before working on it. */
  readonly acknowledges?: boolean;
  /** Selects the messages to reply to. Defaults to all. */
  readonly answers?: (message: Message) => boolean;
  /** Delay between finishing the work and replying. Defaults to none. */
  readonly packs?: Range;
  /** The worker checks out and stops reading after a message with this tag. */
  readonly stopsAt?: string;
  /** Delay before the proxy is created. */
  readonly starts?: Range;
  /** A call to make before the first read, and the delay before that call. */
  readonly first?: { readonly after: Range; readonly calls: () => PartCall };
  /** Creates the reply. By default its tag is `done`. */
  readonly answer?: (message: Message) => Reply;
}

type Memory = { readonly message: Message | null };
type State = ProgramState<Memory, Result>;

export function serving(options: ServingOptions): Part {
  const { work, acknowledges = false, answers = () => true, stopsAt = '', first } = options;
  const shouldReply = ({ message }: Memory) => message !== null && answers(message);
  const isStop = (_memory: Memory, { value }: Result) => (value as Message).tag === stopsAt;
  const endWork = { ends: () => ({ outcome: 'ok' }) as const };
  const answer = createReplyCall(options.answer ?? (() => ({ tag: 'done' })));
  return programPart<Memory, Result>({
    memory: { message: null },
    begins: options.starts ? 'starting' : 'joining',
    timers: {
      work,
      ...(options.packs ? { packs: options.packs } : {}),
      ...(options.starts ? { start: options.starts } : {}),
      ...(first ? { first: first.after } : {}),
    },
    states: {
      ...(options.starts ? { starting: { waits: { start: 'joining' } } } : {}),
      joining: asks(makeProxy, { if: isError, go: 'failed' }, first ? 'preparing' : 'receiving'),
      ...(first
        ? {
            preparing: { waits: { first: 'calling' } },
            calling: asks(() => first.calls(), { if: isError, go: 'failed' }, 'receiving'),
          }
        : {}),
      receiving: asks(
        () => receive(),
        { if: isError, go: 'failed' },
        { if: isStop, learns: storeMessage, go: 'checkingOut' },
        {
          learns: storeMessage,
          begins: workOperation,
          go: acknowledges ? 'acknowledging' : 'working',
        },
      ),
      ...(acknowledges ? { acknowledging: acknowledge } : {}),
      working: {
        waits: {
          work: [
            { if: shouldReply, ...endWork, go: options.packs ? 'packing' : 'replying' },
            { ...endWork, go: 'receiving' },
          ],
        },
      },
      ...(options.packs ? { packing: { waits: { packs: 'replying' } } } : {}),
      replying: asks(answer, { if: isError, go: 'failed' }, 'receiving'),
      checkingOut: asks(checkOut, 'stopped'),
      stopped: {},
      failed: {},
    },
  });
}

/**
 * Acknowledges a task. `reply` may mutate the message, so the worker continues with the mutated
 * one.
 */
const acknowledge: State = asks(
  ({ message }: Memory) => reply(message as Message, { ack_reply: true }),
  { if: isError, go: 'failed' },
  { learns: (_memory: Memory, { message }: Result) => ({ message }), go: 'working' },
);

function createReplyCall(createReply: (message: Message) => Reply) {
  return function answer({ message }: Memory): PartCall {
    return reply(message as Message, createReply(message as Message));
  };
}

function isError(_memory: Memory, { error }: Result): boolean {
  return error !== '';
}

/** Checks out as documented, with a notification that needs no reply. */
function checkOut({ message }: Memory): PartCall {
  const destination = message?.source ?? '';
  return isend({ tag: 'check_out', destination, payload: '', session_type: 'notification' });
}

function storeMessage(_memory: Memory, { value }: Result): Memory {
  return { message: value as Message };
}

function workOperation(_memory: Memory, { value }: Result) {
  const { tag, source, payload, session_id: request } = value as Message;
  const isNamed = typeof payload === 'string' || typeof payload === 'number';
  const key = isNamed ? `${typeof payload === 'number' ? `${tag} ` : ''}${payload}` : tag;
  return { operation: 'work', key, args: { tag, from: source }, request };
}
