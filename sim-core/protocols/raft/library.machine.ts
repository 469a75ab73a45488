/**
 * A client library: other parts of its node give it commands, and are told the answers. So the next
 * command may depend on the last answer, which a client with a list of commands cannot have.
 *
 *     program                        library                           servers
 *        | -- command {command} ------> | -- ClientRequest -------------> |
 *        |                              | <- ClientReply OK ------------- |
 *        | <- answered {command, ...} - |
 *
 * It has one command underway at a time; the others wait, in the order in which they came. It looks
 * for the leader as `client.machine.ts` does, and its commands are as safe to ask for again.
 */
import type { Json } from '../../base/json.ts';
import { address, type NodeId } from '../../base/names.ts';
import {
  begin as beginOperation,
  call,
  chartOf,
  end,
  persist,
  send,
  update,
  when,
} from '../../kernel/chart.ts';
import type { Begin, End, Outgoing, PartCall, Payload } from '../../kernel/effects.ts';
import type { PartInput } from '../../kernel/part.ts';
import { requestId, type ClientReply, type Command, type Delivered } from './messages.ts';

export interface LibraryProgram {
  readonly servers: readonly NodeId[];
  /** After so many requests of one command it gives up: its outcome is unknown. */
  readonly attempts: number;
  /** What answers on each server. */
  readonly part: string;
  /** What its operations are on, in histories; null: its commands are none. */
  readonly key: string | null;
}

/** A command, and the part that waits for its answer. */
type Asked = { readonly part: string; readonly command: Json };

export type Library = {
  readonly self: NodeId;
  /** Of the command underway, and so the number of commands it has taken up. */
  readonly sequenceNum: number;
  /** The server that the client currently contacts. */
  readonly server: NodeId;
  /** How often it asked for the command underway. */
  readonly asked: number;
  readonly underway: Asked | null;
  readonly waiting: readonly Asked[];
};

interface Ask {
  readonly type: 'command';
  readonly from: string;
  readonly command: Json;
}

type Input = Ask | Delivered<ClientReply>;

type Rule<I, Out> = (library: Library, input: I) => Out;

const library = chartOf<Library, Input>()('patience');

export function libraryChart({ servers, attempts, part, key }: LibraryProgram) {
  const request = (current: Library) => requestTo(part, current);
  const ask = [update(count), send(request)];
  const operation = (current: Library) => operationOn(key ?? '', current);
  const begins = key === null ? [] : [beginOperation(operation)];
  const begin = [update(takeUp), persist(), ...begins, ...ask];
  /** To the next command, if one waits. */
  function over<I>(isOver: Rule<I, boolean>, tell: Rule<I, PartCall>, ending: Rule<I, End>) {
    const tells = [...(key === null ? [] : [end(ending)]), call(tell)];
    const isOverAndMore = (library: Library, input: I) =>
      isOver(library, input) && hasMore(library);
    return [
      {
        guard: when(isOverAndMore),
        target: 'waiting',
        reenter: true,
        actions: [...tells, ...begin],
      },
      { guard: when(isOver), target: 'idle', actions: [...tells, update(rest)] },
    ] as const;
  }
  const isTiredOfIt = ({ asked }: Library) => attempts <= asked;
  const another = (current: Library) => next(servers, current);
  return library.createMachine({
    id: 'library',
    context: ({ input }: { input: PartInput }) => initialLibrary(servers, input),
    initial: 'idle',
    states: {
      idle: { on: { command: { target: 'waiting', actions: [update(queue), ...begin] } } },
      waiting: {
        after: {
          patience: [
            ...over(isTiredOfIt, gaveUp, unknown),
            { target: 'waiting', reenter: true, actions: [update(another), ...ask] },
          ],
        },
        on: {
          command: { actions: update(queue) },
          ClientReply: [
            ...over(isAnswer, answer, ok),
            {
              guard: when(isHint),
              target: 'waiting',
              reenter: true,
              actions: [update(follow), ...ask],
            },
          ],
        },
      },
    },
  });
}

// What it is asked for.

function queue({ waiting }: Library, { from, command }: Ask): Partial<Library> {
  return { waiting: [...waiting, { part: from, command }] };
}

function hasMore({ waiting }: Library): boolean {
  return waiting.length > 0;
}

function takeUp({ sequenceNum, waiting }: Library): Partial<Library> {
  const [underway = null, ...others] = waiting;
  return { sequenceNum: sequenceNum + 1, underway, waiting: others, asked: 0 };
}

function rest(): Partial<Library> {
  return { underway: null };
}

// What it asks for.

function count({ asked }: Library): Partial<Library> {
  return { asked: asked + 1 };
}

function operationOn(key: string, { self, sequenceNum, underway }: Library): Begin {
  const { op, ...args } = (underway?.command ?? {}) as Payload;
  const request = requestId({ clientId: self, sequenceNum, command: null });
  return { operation: String(op), key, args, request };
}

function requestTo(part: string, { self, sequenceNum, underway, server }: Library): Outgoing {
  const command: Command = { clientId: self, sequenceNum, command: underway?.command ?? null };
  const to = address(server, part);
  return { to, type: 'ClientRequest', payload: command, request: requestId(command) };
}

function next(servers: readonly NodeId[], { server }: Library): Partial<Library> {
  return { server: servers[(servers.indexOf(server) + 1) % servers.length] ?? server };
}

function follow({ server }: Library, { leaderHint }: ClientReply): Partial<Library> {
  return { server: leaderHint ?? server };
}

// What it is told, and tells.

function isAwaited({ self, sequenceNum }: Library, { request: about }: { request: string }) {
  return about === requestId({ clientId: self, sequenceNum, command: null });
}

function isAnswer(library: Library, reply: Delivered<ClientReply>): boolean {
  return isAwaited(library, reply) && reply.status === 'OK';
}

function isHint(library: Library, reply: Delivered<ClientReply>): boolean {
  return isAwaited(library, reply) && reply.status === 'NOT_LEADER' && reply.leaderHint !== null;
}

function answer({ underway }: Library, { response }: ClientReply): PartCall {
  const command = underway?.command ?? null;
  return { part: underway?.part ?? '', type: 'answered', payload: { command, response } };
}

function ok(_library: Library, { response }: ClientReply): End {
  return { outcome: 'ok', value: response };
}

function unknown(): End {
  return { outcome: 'info', error: 'gave up' };
}

/** It may have been carried out, or yet be. */
function gaveUp({ underway }: Library): PartCall {
  const command = underway?.command ?? null;
  return { part: underway?.part ?? '', type: 'unanswered', payload: { command } };
}

function initialLibrary(servers: readonly NodeId[], { self, restored }: PartInput): Library {
  const sequenceNum = Number(restored?.['sequenceNum'] ?? 0);
  const idle = { asked: 0, underway: null, waiting: [] };
  return { self: self.node, sequenceNum, server: servers[0] ?? '', ...idle };
}
