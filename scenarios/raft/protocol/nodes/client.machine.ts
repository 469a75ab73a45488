/**
 * Raft client, after chapter 6 of Ongaro's thesis. It submits one command at a time, looks for the
 * leader, and retries with the same sequence number until it gets a reply.
 *
 *              think / begin, send               ClientReply OK [of this request] / end (ok)
 *   thinking ----------------------> waiting ------------------------------------> thinking
 *                                    ^     |                                          or done
 *                                    +-----+  patience: ask the next server
 *                                             ClientReply NOT_LEADER with a hint: ask that one
 *
 * If a server is not the leader and has no hint, the client waits for its timeout before trying the
 * next, because the others will not know the leader either. The client never treats a missing reply
 * as a failure: the outcome is unknown (`info`).
 *
 * A command whose `op` is an operator request (`RemoveServer`, `TransferLeadership` ...) is sent
 * with that message type and may be rejected. If sessions expire, the client registers first, and
 * again after its session has expired. The command that was pending then may have been executed:
 *
 *   registering -- ClientReply OK --> thinking ---> waiting
 *        ^------ SESSION_EXPIRED / end (info) ---------+
 *
 * `sequenceNum` is persisted before a command is sent. Otherwise a restarted client could reuse a
 * number, and the second command would get the reply to the first.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import {
  begin,
  defineMachine,
  end,
  fact,
  persist,
  send,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Begin, End, Outgoing, Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import { requestId, type ClientReply, type Command, type Delivered } from './messages.ts';

export interface ClientProgram {
  readonly servers: readonly NodeId[];
  readonly commands: readonly Json[];
  /** Repeats the list of commands forever. */
  readonly repeat: boolean;
  /**
   * Number of attempts after which the client gives up on a command. The outcome is then unknown.
   */
  readonly attempts: number;
  /** The key of the client's operations in histories. */
  readonly key: string;
  /** Sends reads as queries, which bypass the log. */
  readonly queries: boolean;
  /** Registers a session, which can expire. */
  readonly registers: boolean;
  /** Sends periodic keep-alives. */
  readonly keepsAlive: boolean;
}

export type Client = {
  readonly self: NodeId;
  /** Sequence number of the current command, which is also the number of commands started. */
  readonly sequenceNum: number;
  /** The server that the client currently contacts. */
  readonly server: NodeId;
  /** Number of attempts for the current command. */
  readonly asked: number;
  /** The session id, or null until the client has one. */
  readonly session?: number | null;
  /**
   * Number of requests that are not commands. They use negative sequence numbers to keep their ids
   * distinct.
   */
  readonly asides?: number;
};

type Input = Delivered<ClientReply>;
type Timer = { readonly type: 'keepAlive' };

const client = defineMachine<Client, Input | Timer>()('think', 'patience');

const awaitKeepAlive = setTimer(() => ({ name: 'keepAlive', key: '' }));

export function clientMachine(program: ClientProgram) {
  const rules = createRules(program);
  const submit = [update(countAttempt), send(rules.request)];
  const { registers, keepsAlive } = program;
  const initialState = registers ? 'registering' : 'thinking';
  const isOver = { guard: when(rules.isRejected), target: initialState, actions: end(rejected) };
  const keepAlive = [
    {
      guard: when(hasSession),
      actions: [awaitKeepAlive, update(countSessionRequest), send(keepAliveRequest)],
    },
    { actions: awaitKeepAlive },
  ];
  const redirected = { guard: when(isKeepAliveRedirected), actions: update(rules.tryOtherServer) };
  return client.createMachine({
    id: 'client',
    context: ({ input }) => initialClient(program, input),
    initial: { target: initialState, actions: keepsAlive ? [awaitKeepAlive] : [] },
    ...(keepsAlive ? { on: { keepAlive, ClientReply: redirected } } : {}),
    states: {
      ...(registers ? { registering: registering(rules) } : {}),
      thinking: {
        always: { guard: when(rules.isOver), target: 'done' },
        after: {
          think: {
            target: 'waiting',
            actions: [update(startNextCommand), persist(), begin(rules.operation), ...submit],
          },
        },
      },
      waiting: {
        after: {
          patience: [
            { guard: when(rules.isOutOfAttempts), target: 'thinking', actions: end(gaveUp) },
            { target: 'waiting', reenter: true, actions: [update(rules.next), ...submit] },
          ],
        },
        on: {
          ClientReply: [
            { guard: when(rules.isOk), target: 'thinking', actions: end(succeeded) },
            ...(canBeRejected(program) ? [isOver] : []),
            {
              guard: when(rules.isHint),
              target: 'waiting',
              reenter: true,
              actions: [fact(noticedLeader), update(followHint), ...submit],
            },
            { guard: when(rules.isAwaited), actions: fact(noticedLeader) },
          ],
        },
      },
      done: {},
    },
  });
}

/** State in which the client has no session and keeps requesting one. */
function registering({ next }: ReturnType<typeof createRules>) {
  const submit = [update(beginSession), persist(), send(register)];
  return client.createStateConfig({
    entry: submit,
    after: { patience: { target: 'registering', reenter: true, actions: update(next) } },
    on: {
      ClientReply: [
        { guard: when(isRegistered), target: 'thinking', actions: update(storeSession) },
        {
          guard: when(isRedirected),
          actions: [fact(noticedLeader), update(followHint), ...submit],
        },
      ],
    },
  });
}

/** Returns the rules that depend on the client's program. */
function createRules(program: ClientProgram) {
  const { servers, commands, repeat, attempts, key, queries } = program;

  function currentCommand({ self, sequenceNum, session = null }: Client): Command {
    const command = commands[(sequenceNum - 1) % commands.length] ?? null;
    const baseCommand = { clientId: self, sequenceNum, command };
    return session === null ? baseCommand : { ...baseCommand, session };
  }

  function request(context: Client): Outgoing {
    return toRequest(address(context.server, 'raft'), currentCommand(context), queries);
  }

  function operation(context: Client): Begin {
    const command = currentCommand(context);
    const { op, ...args } = getFields(command.command);
    return { operation: String(op), key, args, request: requestId(command) };
  }

  function next({ server }: Client): Partial<Client> {
    return { server: servers[(servers.indexOf(server) + 1) % servers.length] ?? server };
  }

  function isAwaited(context: Client, reply: Input): boolean {
    return reply.request === requestId(currentCommand(context));
  }

  return {
    request,
    operation,
    next,
    tryOtherServer: (context: Client, { leaderHint }: ClientReply): Partial<Client> =>
      leaderHint === null ? next(context) : { server: leaderHint },
    isAwaited,
    isOver: ({ sequenceNum }: Client) => !repeat && commands.length <= sequenceNum,
    isOutOfAttempts: ({ asked: baseCommand }: Client) => attempts <= baseCommand,
    isOk: (context: Client, reply: Input) => isAwaited(context, reply) && reply.status === 'OK',
    isRejected: (context: Client, reply: Input) =>
      isAwaited(context, reply) && REJECTIONS.includes(reply.status),
    isHint: (context: Client, reply: Input) =>
      isAwaited(context, reply) && reply.status === 'NOT_LEADER' && reply.leaderHint !== null,
  };
}

/** Requests that an operator sends to a leader. See `messages.ts`. */
const OPERATOR_REQUESTS = [
  'AddServer',
  'AddLearner',
  'RemoveServer',
  'ChangeConfiguration',
  'TransferLeadership',
];

/** Returns the message for a command: a query, an operator's request or a ClientRequest. */
export function toRequest(to: Outgoing['to'], command: Command, queries: boolean): Outgoing {
  const { op } = getFields(command.command);
  const isQuery = queries && op === 'read';
  return {
    to,
    type: isQuery ? 'ClientQuery' : isOperatorRequest(op) ? String(op) : 'ClientRequest',
    payload: isQuery ? { query: command.command } : command,
    request: requestId(command),
  };
}

export function isOperatorRequest(op: unknown): boolean {
  return OPERATOR_REQUESTS.includes(String(op));
}

function canBeRejected({ commands, registers }: ClientProgram): boolean {
  return registers || commands.some((command) => isOperatorRequest(getFields(command).op));
}

export const REJECTIONS = ['SESSION_EXPIRED', 'TIMEOUT', 'REFUSED'];

function getFields(command: Json): Payload {
  return command as Payload; // A command is an object: `{ op, ... }`.
}

function startNextCommand({ sequenceNum }: Client): Partial<Client> {
  return { sequenceNum: sequenceNum + 1, asked: 0 };
}

function countAttempt({ asked: baseCommand }: Client): Partial<Client> {
  return { asked: baseCommand + 1 };
}

function followHint({ server }: Client, { leaderHint }: ClientReply): Partial<Client> {
  return { server: leaderHint ?? server };
}

function noticedLeader(_client: Client, { leaderHint }: ClientReply): Fact {
  return { fact: 'noticed', about: 'leader', value: leaderHint };
}

function succeeded(_client: Client, { response }: ClientReply): End {
  return { outcome: 'ok', value: response };
}

function gaveUp(): End {
  return { outcome: 'info', error: 'gave up' };
}

/**
 * Ends a rejected operation. Only an invalid change has definitely failed. The outcome of other
 * rejections is unknown.
 */
export function rejected(_client: unknown, { status, response }: ClientReply): End {
  if (status === 'REFUSED') return { outcome: 'fail', error: String(response) };
  return { outcome: 'info', error: status };
}

// Session expiry.

function hasSession({ session = null }: Client): boolean {
  return session !== null;
}

/** Drops the previous session, if any. */
function beginSession(context: Client): Partial<Client> {
  return { ...countSessionRequest(context), session: null };
}

function countSessionRequest({ asides = 0 }: Client): Partial<Client> {
  return { asides: asides + 1 };
}

function sessionRequest({ self, asides = 0 }: Client, op: string): Command {
  return { clientId: self, sequenceNum: -asides, command: { op } };
}

function register(context: Client): Outgoing {
  const command = sessionRequest(context, 'RegisterClient');
  const to = address(context.server, 'raft');
  return { to, type: 'RegisterClient', payload: command, request: requestId(command) };
}

function keepAliveRequest(context: Client): Outgoing {
  const { session, server } = context;
  const command = { ...sessionRequest(context, 'KeepAlive'), session: Number(session) };
  const to = address(server, 'raft');
  return { to, type: 'KeepAlive', payload: command, request: requestId(command) };
}

/** True if the last keep-alive reached a server that is not the leader. */
function isKeepAliveRedirected(context: Client, reply: Input): boolean {
  return reply.status === 'NOT_LEADER' && isSessionReply(context, reply);
}

function isSessionReply(context: Client, { request }: Input): boolean {
  return request === requestId(sessionRequest(context, ''));
}

/**
 * True for a successful reply to any registration attempt, because a reply may arrive after its
 * attempt has timed out. The only other request with a negative sequence number is KeepAlive, whose
 * response is null.
 */
function isRegistered({ self }: Client, { status, response, request }: Input): boolean {
  return status === 'OK' && response !== null && request.startsWith(`${self}#-`);
}

function isRedirected(context: Client, reply: Input): boolean {
  return isSessionReply(context, reply) && reply.leaderHint !== null;
}

function storeSession(_client: Client, { response }: ClientReply): Partial<Client> {
  return { session: Number(response) };
}

function initialClient(
  { servers, registers }: ClientProgram,
  { self, restored }: PartInput,
): Client {
  const sequenceNum = Number(restored?.['sequenceNum'] ?? 0);
  const client: Client = { self: self.node, sequenceNum, server: servers[0] ?? '', asked: 0 };
  const asides = Number(restored?.['asides'] ?? 0);
  return registers ? { ...client, session: null, asides } : client;
}
