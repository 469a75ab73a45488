/**
 * Raft client library. Other parts of its node submit commands and are called back with the
 * responses. So the next command can depend on the last response, which a client with a fixed list
 * of commands cannot do.
 *
 *     program                        library                           servers
 *        | -- command {command} ------> | -- ClientRequest -------------> |
 *        |                              | <- ClientReply OK ------------- |
 *        | <- answered {command, ...} - |
 *
 * One command is in flight at a time, and the others wait in a FIFO queue. The library finds the
 * leader as `client.machine.ts` does, and its retries are equally safe.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import {
  begin as beginOperation,
  call,
  defineMachine,
  end,
  persist,
  send,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type {
  Begin,
  End,
  Outgoing,
  PartCall,
  Payload,
} from '../../../../sim-core/kernel/parts/effects.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import { isOperatorRequest, rejected, REJECTIONS, toRequest } from './client.machine.ts';
import { requestId, type ClientReply, type Command, type Delivered } from './messages.ts';

export interface LibraryProgram {
  readonly servers: readonly NodeId[];
  /**
   * Number of attempts after which the library gives up on a command. The outcome is then unknown.
   */
  readonly attempts: number;
  /** The part that handles requests on each server. */
  readonly part: string;
  /** The key of the library's operations in histories, or null to record none. */
  readonly key: string | null;
  /** See `LibraryOptions`. */
  readonly isInteractive: boolean;
}

/** A command, and the part that waits for its response. */
type QueuedCommand = { readonly part: string; readonly command: Json };

export type Library = {
  readonly self: NodeId;
  /** Sequence number of the command in flight, which is also the number of commands started. */
  readonly sequenceNum: number;
  /** The server that the client currently contacts. */
  readonly server: NodeId;
  /** Number of attempts for the command in flight. */
  readonly asked: number;
  /** If interactive: the last server that it chose without a hint. */
  readonly guessed?: NodeId;
  readonly underway: QueuedCommand | null;
  readonly waiting: readonly QueuedCommand[];
};

interface CommandInput {
  readonly type: 'command';
  readonly from: string;
  readonly command: Json;
}

type Input = CommandInput | Delivered<ClientReply>;

type Rule<I, Out> = (library: Library, input: I) => Out;

const library = defineMachine<Library, Input>()('patience');

export function libraryMachine({ servers, attempts, part, key, isInteractive }: LibraryProgram) {
  const request = (current: Library) => requestTo(part, current, isInteractive);
  const submit = [update(countAttempt), send(request)];
  const operation = (current: Library) => createOperation(key ?? '', current);
  const begins = key === null ? [] : [beginOperation(operation)];
  const begin = [update(startNextCommand), persist(), ...begins, ...submit];
  /** Returns the transitions that finish a command and start the next, if one is queued. */
  function finish<I>(isOver: Rule<I, boolean>, callback: Rule<I, PartCall>, ending: Rule<I, End>) {
    const notify = [...(key === null ? [] : [end(ending)]), call(callback)];
    const isOverAndMore = (library: Library, input: I) =>
      isOver(library, input) && hasMore(library);
    return [
      {
        guard: when(isOverAndMore),
        target: 'waiting',
        reenter: true,
        actions: [...notify, ...begin],
      },
      { guard: when(isOver), target: 'idle', actions: [...notify, update(clearCommand)] },
    ] as const;
  }
  const isOutOfAttempts = ({ asked }: Library) => attempts <= asked;
  const tryNextServer = (current: Library) => next(servers, current);
  const guessServer = (current: Library) => guess(servers, current);
  const retry = { target: 'waiting', reenter: true } as const;
  const search = [update(guessServer), ...submit];
  const onRefusal = [
    ...finish(isRejected, gaveUp, rejected),
    { ...retry, guard: when(knowsNoLeader), actions: search },
  ];
  return library.createMachine({
    id: 'library',
    context: ({ input }: { input: PartInput }) => initialLibrary(servers, input),
    initial: 'idle',
    states: {
      idle: { on: { command: { target: 'waiting', actions: [update(queue), ...begin] } } },
      waiting: {
        after: {
          patience: [
            ...finish(isOutOfAttempts, gaveUp, unknown),
            { ...retry, actions: isInteractive ? search : [update(tryNextServer), ...submit] },
          ],
        },
        on: {
          command: { actions: update(queue) },
          ClientReply: [
            ...finish(isOk, deliverResponse, ok),
            { ...retry, guard: when(isHint), actions: [update(followHint), ...submit] },
            ...(isInteractive ? onRefusal : []),
          ],
        },
      },
    },
  });
}

// Commands from other parts.

function queue({ waiting }: Library, { from, command }: CommandInput): Partial<Library> {
  return { waiting: [...waiting, { part: from, command }] };
}

function hasMore({ waiting }: Library): boolean {
  return waiting.length > 0;
}

function startNextCommand({ sequenceNum, waiting }: Library): Partial<Library> {
  const [inFlight = null, ...others] = waiting;
  return { sequenceNum: sequenceNum + 1, underway: inFlight, waiting: others, asked: 0 };
}

function clearCommand(): Partial<Library> {
  return { underway: null };
}

// Requests to servers.

function countAttempt({ asked }: Library): Partial<Library> {
  return { asked: asked + 1 };
}

function createOperation(key: string, { self, sequenceNum, underway: inFlight }: Library): Begin {
  const { op, ...args } = (inFlight?.command ?? {}) as Payload;
  const request = requestId({ clientId: self, sequenceNum, command: null });
  return { operation: String(op), key: isOperatorRequest(op) ? '' : key, args, request };
}

function requestTo(
  part: string,
  { self, sequenceNum, underway: inFlight, server }: Library,
  isInteractive: boolean,
): Outgoing {
  const command: Command = { clientId: self, sequenceNum, command: inFlight?.command ?? null };
  const to = address(server, part);
  if (isInteractive) return toRequest(to, command, true);
  return { to, type: 'ClientRequest', payload: command, request: requestId(command) };
}

function next(servers: readonly NodeId[], { server }: Library): Partial<Library> {
  return { server: servers[(servers.indexOf(server) + 1) % servers.length] ?? server };
}

/**
 * Continues after the last guess. Continuing after a hinted server could loop between a leader in a
 * minority and its follower.
 */
function guess(
  servers: readonly NodeId[],
  { server, guessed = server }: Library,
): Partial<Library> {
  const start = servers.indexOf(guessed) + 1;
  const order = [...servers.slice(start), ...servers.slice(0, start)];
  const chosen = order.find((one) => one !== server) ?? server;
  return { server: chosen, guessed: chosen };
}

function followHint({ server }: Library, { leaderHint }: ClientReply): Partial<Library> {
  return { server: leaderHint ?? server };
}

// Replies and callbacks.

function isAwaited({ self, sequenceNum }: Library, { request: about }: { request: string }) {
  return about === requestId({ clientId: self, sequenceNum, command: null });
}

function isOk(library: Library, reply: Delivered<ClientReply>): boolean {
  return isAwaited(library, reply) && reply.status === 'OK';
}

function isHint(library: Library, reply: Delivered<ClientReply>): boolean {
  return isAwaited(library, reply) && reply.status === 'NOT_LEADER' && reply.leaderHint !== null;
}

function knowsNoLeader(library: Library, reply: Delivered<ClientReply>): boolean {
  const isCurrent = isAwaited(library, reply) && reply.from === library.server;
  return isCurrent && reply.status === 'NOT_LEADER';
}

function isRejected(library: Library, reply: Delivered<ClientReply>): boolean {
  return isAwaited(library, reply) && REJECTIONS.includes(reply.status);
}

function deliverResponse({ underway: inFlight }: Library, { response }: ClientReply): PartCall {
  const command = inFlight?.command ?? null;
  return { part: inFlight?.part ?? '', type: 'answered', payload: { command, response } };
}

function ok(_library: Library, { response }: ClientReply): End {
  return { outcome: 'ok', value: response };
}

function unknown(): End {
  return { outcome: 'info', error: 'gave up' };
}

/** Reports an unknown outcome: the command may have been executed, or may still be. */
function gaveUp({ underway: inFlight }: Library): PartCall {
  const command = inFlight?.command ?? null;
  return { part: inFlight?.part ?? '', type: 'unanswered', payload: { command } };
}

function initialLibrary(servers: readonly NodeId[], { self, restored }: PartInput): Library {
  const sequenceNum = Number(restored?.['sequenceNum'] ?? 0);
  const idle = { asked: 0, underway: null, waiting: [] };
  return { self: self.node, sequenceNum, server: servers[0] ?? '', ...idle };
}
