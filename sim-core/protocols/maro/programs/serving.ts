/**
 * Worker program. It reads a task, works on it and replies. It reads nothing while it works.
 *
 *   receiving --task--> working --> replying --> receiving ...
 */
import type { Range } from '../../../base/integers.ts';
import type { PartCall } from '../../../kernel/effects.ts';
import type { Part } from '../../../kernel/part.ts';
import { asks, programPart, type ProgramState } from '../../program/index.ts';
import {
  isend,
  makeProxy,
  receive,
  reply,
  type Message,
  type Reply,
  type Result,
} from '../calls.ts';

export interface Serving {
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
  /** Calls to make before the first read, and the delay before them. */
  readonly first?: { readonly after: Range; readonly calls: () => PartCall };
  /** Creates the reply. By default its tag is `done`. */
  readonly answer?: (message: Message) => Reply;
}

type Memory = { readonly message: Message | null };
type State = ProgramState<Memory, Result>;

export function serving(how: Serving): Part {
  const { work, acknowledges = false, answers = () => true, stopsAt = '', first } = how;
  const isAnswered = ({ message }: Memory) => message !== null && answers(message);
  const isStop = (_memory: Memory, { value }: Result) => (value as Message).tag === stopsAt;
  const over = { ends: () => ({ outcome: 'ok' }) as const };
  const answer = answering(how.answer ?? (() => ({ tag: 'done' })));
  return programPart<Memory, Result>({
    memory: { message: null },
    begins: how.starts ? 'starting' : 'joining',
    timers: {
      work,
      ...(how.packs ? { packs: how.packs } : {}),
      ...(how.starts ? { start: how.starts } : {}),
      ...(first ? { first: first.after } : {}),
    },
    states: {
      ...(how.starts ? { starting: { waits: { start: 'joining' } } } : {}),
      joining: asks(makeProxy, { if: fails, go: 'failed' }, first ? 'preparing' : 'receiving'),
      ...(first
        ? {
            preparing: { waits: { first: 'calling' } },
            calling: asks(() => first.calls(), { if: fails, go: 'failed' }, 'receiving'),
          }
        : {}),
      receiving: asks(
        () => receive(),
        { if: fails, go: 'failed' },
        { if: isStop, learns: taken, go: 'checkingOut' },
        { learns: taken, begins: task, go: acknowledges ? 'acknowledging' : 'working' },
      ),
      ...(acknowledges ? { acknowledging: confirming } : {}),
      working: {
        waits: {
          work: [
            { if: isAnswered, ...over, go: how.packs ? 'packing' : 'replying' },
            { ...over, go: 'receiving' },
          ],
        },
      },
      ...(how.packs ? { packing: { waits: { packs: 'replying' } } } : {}),
      replying: asks(answer, { if: fails, go: 'failed' }, 'receiving'),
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
const confirming: State = asks(
  ({ message }: Memory) => reply(message as Message, { ack_reply: true }),
  { if: fails, go: 'failed' },
  { learns: (_memory: Memory, { message }: Result) => ({ message }), go: 'working' },
);

function answering(answerTo: (message: Message) => Reply) {
  return function answer({ message }: Memory): PartCall {
    return reply(message as Message, answerTo(message as Message));
  };
}

function fails(_memory: Memory, { error }: Result): boolean {
  return error !== '';
}

/** Checks out as documented, with a notification that needs no reply. */
function checkOut({ message }: Memory): PartCall {
  const destination = message?.source ?? '';
  return isend({ tag: 'check_out', destination, payload: '', session_type: 'notification' });
}

function taken(_memory: Memory, { value }: Result): Memory {
  return { message: value as Message };
}

function task(_memory: Memory, { value }: Result) {
  const { tag, source, payload, session_id: request } = value as Message;
  const isNamed = typeof payload === 'string' || typeof payload === 'number';
  const key = isNamed ? `${typeof payload === 'number' ? `${tag} ` : ''}${payload}` : tag;
  return { operation: 'work', key, args: { tag, from: source }, request };
}
