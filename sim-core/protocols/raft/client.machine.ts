/**
 * A client that gives one command after the other, after Ongaro's thesis, chapter 6: it looks for
 * the leader, and asks again with the same sequence number until it is answered.
 *
 *              think / begin, send               ClientReply OK [of this request] / end (ok)
 *   thinking ----------------------> waiting ------------------------------------> thinking
 *                                    ^     |                                          or done
 *                                    +-----+  patience: ask the next server
 *                                             ClientReply NOT_LEADER with a hint: ask that one
 *
 * If a server does not lead and knows no leader, the client does not ask the next at once: others
 * will not know either, so it waits for its time-out. It never takes a command for failed: the
 * outcome of an operation without an answer is unknown (`info`).
 *
 * A command whose `op` is an operator's request (`RemoveServer`, `TransferLeadership` ...) is sent
 * as that, and may be refused. Where sessions expire, the client registers first, and again when
 * its session is gone; what was under way then may have been carried out:
 *
 *   registering -- ClientReply OK --> thinking ---> waiting
 *        ^------ SESSION_EXPIRED / end (info) ---------+
 *
 * `sequenceNum` is on its disk before a command leaves: a client that dies and restarts must not
 * give two commands one name, or the second would get the answer to the first.
 */
import type { Json } from '../../base/json.ts';
import { address, type NodeId } from '../../base/names.ts';
import {
  begin,
  chartOf,
  end,
  fact,
  persist,
  send,
  setTimer,
  update,
  when,
} from '../../kernel/chart.ts';
import type { Begin, End, Outgoing, Payload } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import type { PartInput } from '../../kernel/part.ts';
import { requestId, type ClientReply, type Command, type Delivered } from './messages.ts';

export interface ClientProgram {
  readonly servers: readonly NodeId[];
  readonly commands: readonly Json[];
  /** After the last command the first one again, for ever. */
  readonly repeat: boolean;
  /** After so many requests of one command it gives up: the outcome is unknown. */
  readonly attempts: number;
  /** What its operations are on, in histories. */
  readonly key: string;
  /** Its reads are queries, which are not written into the log. */
  readonly queries: boolean;
  /** It has a session that can expire. */
  readonly registers: boolean;
  /** It says that it is there, again and again. */
  readonly keepsAlive: boolean;
}

export type Client = {
  readonly self: NodeId;
  /** Of the current command, and so the number of commands it has taken up. */
  readonly sequenceNum: number;
  /** The server that it asks. */
  readonly server: NodeId;
  /** How often it asked for the current command. */
  readonly asked: number;
  /** Its session; null until it has one. */
  readonly session?: number | null;
  /**
   * Requests that are no commands. They are numbered downwards, so as to have names of their own.
   */
  readonly asides?: number;
};

type Input = Delivered<ClientReply>;
type Timer = { readonly type: 'keepAlive' };

const client = chartOf<Client, Input | Timer>()('think', 'patience');

const awaitKeepAlive = setTimer(() => ({ name: 'keepAlive', key: '' }));

export function clientChart(program: ClientProgram) {
  const rules = rulesOf(program);
  const ask = [update(count), send(rules.request)];
  const { registers, keepsAlive } = program;
  const first = registers ? 'registering' : 'thinking';
  const isOver = { guard: when(rules.isRefused), target: first, actions: end(refused) };
  const keepAlive = [
    { guard: when(hasSession), actions: [awaitKeepAlive, update(countAside), send(staysAlive)] },
    { actions: awaitKeepAlive },
  ];
  const elsewhere = { guard: when(isLost), actions: update(rules.lookOn) };
  return client.createMachine({
    id: 'client',
    context: ({ input }) => initialClient(program, input),
    initial: { target: first, actions: keepsAlive ? [awaitKeepAlive] : [] },
    ...(keepsAlive ? { on: { keepAlive, ClientReply: elsewhere } } : {}),
    states: {
      ...(registers ? { registering: registering(rules) } : {}),
      thinking: {
        always: { guard: when(rules.isOver), target: 'done' },
        after: {
          think: {
            target: 'waiting',
            actions: [update(takeUp), persist(), begin(rules.operation), ...ask],
          },
        },
      },
      waiting: {
        after: {
          patience: [
            { guard: when(rules.isTiredOfIt), target: 'thinking', actions: end(gaveUp) },
            { target: 'waiting', reenter: true, actions: [update(rules.next), ...ask] },
          ],
        },
        on: {
          ClientReply: [
            { guard: when(rules.isOk), target: 'thinking', actions: end(answered) },
            ...(mayBeRefused(program) ? [isOver] : []),
            {
              guard: when(rules.isHint),
              target: 'waiting',
              reenter: true,
              actions: [fact(told), update(follow), ...ask],
            },
            { guard: when(rules.isAwaited), actions: fact(told) },
          ],
        },
      },
      done: {},
    },
  });
}

/** It has no session, and asks for one until it is told which. */
function registering({ next }: ReturnType<typeof rulesOf>) {
  const ask = [update(beginSession), persist(), send(register)];
  return client.createStateConfig({
    entry: ask,
    after: { patience: { target: 'registering', reenter: true, actions: update(next) } },
    on: {
      ClientReply: [
        { guard: when(isRegistered), target: 'thinking', actions: update(takeSession) },
        { guard: when(isSentOn), actions: [fact(told), update(follow), ...ask] },
      ],
    },
  });
}

/** The rules that depend on what the client is to do. */
function rulesOf(program: ClientProgram) {
  const { servers, commands, repeat, attempts, key, queries } = program;

  function inHand({ self, sequenceNum, session = null }: Client): Command {
    const command = commands[(sequenceNum - 1) % commands.length] ?? null;
    const asked = { clientId: self, sequenceNum, command };
    return session === null ? asked : { ...asked, session };
  }

  function request(context: Client): Outgoing {
    const command = inHand(context);
    const { op } = fieldsOf(command.command);
    const isQuery = queries && op === 'read';
    const isForOperators = OPERATORS.includes(String(op));
    return {
      to: address(context.server, 'raft'),
      type: isQuery ? 'ClientQuery' : isForOperators ? String(op) : 'ClientRequest',
      payload: isQuery ? { query: command.command } : command,
      request: requestId(command),
    };
  }

  function operation(context: Client): Begin {
    const command = inHand(context);
    const { op, ...args } = fieldsOf(command.command);
    return { operation: String(op), key, args, request: requestId(command) };
  }

  function next({ server }: Client): Partial<Client> {
    return { server: servers[(servers.indexOf(server) + 1) % servers.length] ?? server };
  }

  function isAwaited(context: Client, reply: Input): boolean {
    return reply.request === requestId(inHand(context));
  }

  return {
    request,
    operation,
    next,
    lookOn: (context: Client, { leaderHint }: ClientReply): Partial<Client> =>
      leaderHint === null ? next(context) : { server: leaderHint },
    isAwaited,
    isOver: ({ sequenceNum }: Client) => !repeat && commands.length <= sequenceNum,
    isTiredOfIt: ({ asked }: Client) => attempts <= asked,
    isOk: (context: Client, reply: Input) => isAwaited(context, reply) && reply.status === 'OK',
    isRefused: (context: Client, reply: Input) =>
      isAwaited(context, reply) && REFUSALS.includes(reply.status),
    isHint: (context: Client, reply: Input) =>
      isAwaited(context, reply) && reply.status === 'NOT_LEADER' && reply.leaderHint !== null,
  };
}

/** What an operator asks of a leader: see `messages.ts`. */
const OPERATORS = [
  'AddServer',
  'AddLearner',
  'RemoveServer',
  'ChangeConfiguration',
  'TransferLeadership',
];

function mayBeRefused({ commands, registers }: ClientProgram): boolean {
  return registers || commands.some((command) => OPERATORS.includes(String(fieldsOf(command).op)));
}

const REFUSALS = ['SESSION_EXPIRED', 'TIMEOUT', 'REFUSED'];

function fieldsOf(command: Json): Payload {
  return command as Payload; // A command is an object: `{ op, ... }`.
}

function takeUp({ sequenceNum }: Client): Partial<Client> {
  return { sequenceNum: sequenceNum + 1, asked: 0 };
}

function count({ asked }: Client): Partial<Client> {
  return { asked: asked + 1 };
}

function follow({ server }: Client, { leaderHint }: ClientReply): Partial<Client> {
  return { server: leaderHint ?? server };
}

function told(_client: Client, { leaderHint }: ClientReply): Fact {
  return { fact: 'noticed', about: 'leader', value: leaderHint };
}

function answered(_client: Client, { response }: ClientReply): End {
  return { outcome: 'ok', value: response };
}

function gaveUp(): End {
  return { outcome: 'info', error: 'gave up' };
}

/** Only a change that cannot be was certainly not made. */
function refused(_client: Client, { status, response }: ClientReply): End {
  if (status === 'REFUSED') return { outcome: 'fail', error: String(response) };
  return { outcome: 'info', error: status };
}

// Sessions that expire.

function hasSession({ session = null }: Client): boolean {
  return session !== null;
}

/** Its last one is gone, if it had one. */
function beginSession(context: Client): Partial<Client> {
  return { ...countAside(context), session: null };
}

function countAside({ asides = 0 }: Client): Partial<Client> {
  return { asides: asides + 1 };
}

function aside({ self, asides = 0 }: Client, op: string): Command {
  return { clientId: self, sequenceNum: -asides, command: { op } };
}

function register(context: Client): Outgoing {
  const command = aside(context, 'RegisterClient');
  const to = address(context.server, 'raft');
  return { to, type: 'RegisterClient', payload: command, request: requestId(command) };
}

function staysAlive(context: Client): Outgoing {
  const { session, server } = context;
  const command = { ...aside(context, 'KeepAlive'), session: Number(session) };
  const to = address(server, 'raft');
  return { to, type: 'KeepAlive', payload: command, request: requestId(command) };
}

/** Its last sign of life has reached a server that does not lead. */
function isLost(context: Client, reply: Input): boolean {
  return reply.status === 'NOT_LEADER' && isOfRegistration(context, reply);
}

function isOfRegistration(context: Client, { request }: Input): boolean {
  return request === requestId(aside(context, ''));
}

/**
 * The answer to any of its tries will do: each may take longer than its patience. A KeepAlive, its
 * only other request with a number below 0, is answered with nothing.
 */
function isRegistered({ self }: Client, { status, response, request }: Input): boolean {
  return status === 'OK' && response !== null && request.startsWith(`${self}#-`);
}

function isSentOn(context: Client, reply: Input): boolean {
  return isOfRegistration(context, reply) && reply.leaderHint !== null;
}

function takeSession(_client: Client, { response }: ClientReply): Partial<Client> {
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
