/**
 * Calling program. It works, then sends a request to a peer that may be calling it too.
 *
 *   send    working --> looking --none--> asking, which waits --> serving ...
 *                        ^     | a question
 *                        +-----+
 *
 *   isend   working --> sending --> hearing one, or all until it is quiet
 *                               --> collecting --> serving ...
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, type ProgramState } from '../../../shared/program/index.ts';
import {
  isend,
  makeProxy,
  receive,
  receiveById,
  reply,
  send,
  type Message,
  type Result,
} from '../nodes/calls.ts';

export type WaitStrategy = 'send' | 'serve one' | 'serve until quiet';

export interface AskingOptions {
  readonly other: NodeId;
  readonly manner: WaitStrategy;
  /** Time spent working before sending the request. */
  readonly before: Range;
  /** Time spent processing a request. */
  readonly work: Range;
}

type Memory = { readonly message: Message | null; readonly ids: Json };
type State = ProgramState<Memory, Result>;

/** Receive timeouts: a quick check for queued messages, and the silence that counts as idle. */
const POLL_TIMEOUT = ms(1);
const IDLE_TIMEOUT = ms(50);

export function asking({ other, manner, before, work }: AskingOptions): Part {
  const question = { tag: 'question', destination: other } as const;
  return programPart<Memory, Result>({
    memory: { message: null, ids: null },
    begins: 'joining',
    timers: { before, work },
    states: {
      joining: asks(makeProxy, 'working'),
      working: { waits: { before: manner === 'send' ? 'looking' : 'sending' } },
      ...(manner === 'send'
        ? blockingStates(() => send(question))
        : nonBlockingStates(() => isend(question), manner)),
      serving: asks(() => receive(), { learns: storeMessage, go: 'thinking' }),
      thinking: { waits: { work: { states: executedFact, go: 'answering' } } },
      answering: asks(sendReply, 'serving'),
    },
  });
}

/** States for `send`. The program serves any queued requests before it sends its own. */
function blockingStates(ask: () => PartCall): Readonly<Record<string, State>> {
  return {
    looking: asks(
      () => receive(POLL_TIMEOUT),
      { if: isQuiet, go: 'asking' },
      { learns: storeMessage, go: 'thinkingFirst' },
    ),
    thinkingFirst: { waits: { work: { states: executedFact, go: 'answeringFirst' } } },
    answeringFirst: asks(sendReply, 'looking'),
    asking: asks(ask, 'serving'),
  };
}

/** States for `isend`. The program serves its peer before it waits for its own reply. */
function nonBlockingStates(
  ask: () => PartCall,
  manner: WaitStrategy,
): Readonly<Record<string, State>> {
  const isOne = manner === 'serve one';
  return {
    sending: asks(ask, { learns: storeIds, go: 'hearing' }),
    hearing: asks(
      () => receive(isOne ? 0 : IDLE_TIMEOUT),
      { if: isQuiet, go: 'collecting' },
      { if: isReply, go: 'hearing' },
      { learns: storeMessage, go: 'thinkingMeanwhile' },
    ),
    thinkingMeanwhile: { waits: { work: { states: executedFact, go: 'answeringMeanwhile' } } },
    answeringMeanwhile: asks(sendReply, isOne ? 'collecting' : 'hearing'),
    collecting: asks(({ ids }: Memory) => receiveById(ids), 'serving'),
  };
}

function storeMessage(_memory: Memory, { value }: Result): Partial<Memory> {
  return { message: value as Message };
}

function storeIds(_memory: Memory, { value }: Result): Partial<Memory> {
  return { ids: value };
}

function executedFact({ message }: Memory): Fact {
  return { fact: 'executed', request: message?.session_id ?? '' };
}

function sendReply({ message }: Memory): PartCall {
  return reply(message as Message, { tag: 'answer' });
}

function isQuiet(_memory: Memory, { value }: Result): boolean {
  return value === null;
}

/** True if the message is the reply to the earlier call, which the loop has now consumed. */
function isReply(_memory: Memory, { value }: Result): boolean {
  return (value as Message).tag === 'answer';
}
