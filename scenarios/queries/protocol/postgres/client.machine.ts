/**
 * A process's PostgreSQL connection pool (SQLAlchemy's pool). If no connection is free, the caller
 * waits without a timeout. Each statement uses the calling part's connection.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import {
  call,
  defineMachine,
  fact,
  send,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Outgoing, PartCall, Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import { listInSendOrder } from '../../../shared/send-order.ts';
import {
  CONNECTION_LOST,
  type LinkChange,
  type StatementReply,
  type Statement,
} from './messages.ts';

export type ConnectionPool = {
  readonly self: NodeId;
  readonly server: NodeId;
  /** Number of connections in the pool. */
  readonly size: number;
  /** Holders of connections. One part may hold several. */
  readonly taken: readonly ConnectionHolder[];
  readonly waiting: readonly ConnectionHolder[];
  readonly isDown: boolean;
  /** Number of times the connections were lost. Each loss starts new sessions. */
  readonly losses: number;
  /** Number of statements sent, across all restarts of the process. */
  readonly sent: number;
  readonly pending: { readonly [request: string]: string };
  /**
   * The sessions of the statements that the last loss interrupted. A process that was paused can
   * send a statement over the new connection before it notices that loss.
   */
  readonly orphans?: {
    readonly [request: string]: { readonly session: string; readonly by: string };
  };
};

type ConnectionHolder = { readonly part: string; readonly by: string; readonly isLost?: true };

export interface ConnectCall {
  readonly type: 'connect' | 'disconnect';
  readonly from: string;
  /** The job or user on whose behalf the call is made. */
  readonly by: string;
}

export interface StatementCall extends Omit<ConnectCall, 'type'> {
  readonly type: 'execute';
  readonly statement: Statement;
  /** Uses the caller's second connection instead of its first. */
  readonly second?: true;
}

const { createMachine } = defineMachine<
  ConnectionPool,
  ConnectCall | StatementCall | StatementReply | LinkChange
>()();

export const connectionsMachine = createMachine({
  id: 'connections',
  context: ({ input }) => initial(input),
  on: {
    connect: [
      { guard: when(isFree), actions: [fact(holds), update(take), call(grantConnection)] },
      { actions: [fact(wants), update(wait)] },
    ],
    disconnect: {
      actions: [
        fact(releases),
        update(release),
        fact(nextHolds),
        call(grantToNext),
        update(takeNext),
      ],
    },
    execute: [
      { guard: when(isDown), actions: call(failStatement) },
      { actions: [update(count), send(statement)] },
    ],
    reply: [
      { guard: when(isPending), actions: [call(result), update(forget)] },
      { guard: when(isOrphan), actions: [update(skipRequest), send(rollBackOrphan)] },
    ],
    'link.down': { guard: when(isServer), actions: [call(failAll), update(loseConnections)] },
    // A process that restarts during an outage gets no `link.down`, and its statements are lost.
    'link.up': { guard: when(isServer), actions: [call(failAll), update(reconnect)] },
  },
});

const IDS_PER_LIFE = 100_000;

function initial({ self, opened, restored, lives = 0 }: PartInput): ConnectionPool {
  const { server, size } = opened as Pick<ConnectionPool, 'server' | 'size'>;
  return {
    self: self.node,
    server,
    size,
    taken: [],
    waiting: [],
    isDown: false,
    losses: Math.max(lives, Number(restored?.['losses'] ?? -1) + 1),
    sent: lives * IDS_PER_LIFE,
    pending: {},
  };
}

function isFree({ taken, size }: ConnectionPool): boolean {
  return taken.length < size;
}

function connectionResource({ self }: ConnectionPool, by: string) {
  return { resource: `a connection of ${self}`, mode: 'exclusive', by } as const;
}

function holdsConnection({ taken }: ConnectionPool, by: string): boolean {
  return taken.some((one) => one.by === by);
}

/** Emits `holds` only for a job's first connection. */
function holds(pool: ConnectionPool, { by }: ConnectCall): readonly Fact[] {
  return holdsConnection(pool, by) ? [] : [{ fact: 'holds', ...connectionResource(pool, by) }];
}

function wants(pool: ConnectionPool, { by }: ConnectCall): Fact {
  const again = holdsConnection(pool, by) ? { again: true as const } : {};
  return { fact: 'wants', pool: true, ...again, ...connectionResource(pool, by) };
}

function take({ taken }: ConnectionPool, { from, by }: ConnectCall): Partial<ConnectionPool> {
  return { taken: [...taken, { part: from, by }] };
}

function wait({ waiting }: ConnectionPool, { from, by }: ConnectCall): Partial<ConnectionPool> {
  return { waiting: [...waiting, { part: from, by }] };
}

function grantConnection(_pool: ConnectionPool, { from }: ConnectCall): PartCall {
  return resultFor(from);
}

function findConnection({ taken }: ConnectionPool, { from, by }: ConnectCall): number {
  return taken.findLastIndex((one) => one.part === from && one.by === by);
}

function releases(pool: ConnectionPool, call: ConnectCall): readonly Fact[] {
  const isLast = pool.taken.filter(({ by }) => by === call.by).length === 1;
  return isLast ? [{ fact: 'releases', ...connectionResource(pool, call.by) }] : [];
}

function release(pool: ConnectionPool, call: ConnectCall): Partial<ConnectionPool> {
  const index = findConnection(pool, call);
  return { taken: pool.taken.filter((_, at) => at !== index) };
}

function nextWaiter({ taken, waiting, size }: ConnectionPool): ConnectionHolder | undefined {
  return taken.length < size ? waiting[0] : undefined;
}

function nextHolds(pool: ConnectionPool): readonly Fact[] {
  const next = nextWaiter(pool);
  return next ? [{ fact: 'holds', ...connectionResource(pool, next.by) }] : [];
}

function grantToNext(pool: ConnectionPool): readonly PartCall[] {
  const next = nextWaiter(pool);
  return next ? [resultFor(next.part)] : [];
}

function takeNext(pool: ConnectionPool): Partial<ConnectionPool> {
  const next = nextWaiter(pool);
  return next ? { taken: [...pool.taken, next], waiting: pool.waiting.slice(1) } : {};
}

// Statement execution.

function requestId({ self, sent }: ConnectionPool): string {
  return `${self}.${sent}`;
}

function count(pool: ConnectionPool, { from }: StatementCall): Partial<ConnectionPool> {
  const next = { ...pool, sent: pool.sent + 1 };
  return { sent: next.sent, pending: { ...pool.pending, [requestId(next)]: from } };
}

function statement(pool: ConnectionPool, statementCall: StatementCall): Outgoing {
  const { from, by, statement: sql, second } = statementCall;
  const { type, ...rest } = sql;
  const session = `${nameSession(pool, from)}${second ? '.again' : ''}`;
  const payload = { ...rest, by, session } as Payload;
  return { to: address(pool.server, 'postgres'), type, payload, request: requestId(pool) };
}

function nameSession({ self, losses }: ConnectionPool, part: string): string {
  return `${self}.${part.replace('#', '.')}${losses > 0 ? `.${losses + 1}` : ''}`;
}

/** True if the server has executed a statement of a session that the process has given up. */
function isOrphan({ orphans = {} }: ConnectionPool, { request, error }: StatementReply): boolean {
  return Object.hasOwn(orphans, request) && !error;
}

function skipRequest({ sent }: ConnectionPool): Partial<ConnectionPool> {
  return { sent: sent + 1 };
}

function rollBackOrphan(pool: ConnectionPool, { request }: StatementReply): Outgoing {
  const to = address(pool.server, 'postgres');
  const payload = { ...pool.orphans?.[request] };
  return { to, type: 'ROLLBACK', payload, request: requestId(pool) };
}

function isPending({ pending }: ConnectionPool, { request }: StatementReply): boolean {
  return Object.hasOwn(pending, request);
}

function result({ pending }: ConnectionPool, { request, value, error }: StatementReply): PartCall {
  return resultFor(pending[request] ?? '', value, error);
}

function forget({ pending }: ConnectionPool, { request }: StatementReply): Partial<ConnectionPool> {
  const { [request]: _done, ...rest } = pending;
  return { pending: rest };
}

function resultFor(part: string, value: Json = null, error = ''): PartCall {
  return { part, type: 'result', payload: { value, error } };
}

/** A transaction ends with its connection. After a reconnect, its owner can only roll back. */
function isDown(pool: ConnectionPool, { from, statement: sql }: StatementCall): boolean {
  const isLost = pool.taken.some((one) => one.part === from && one.isLost);
  return pool.isDown || (isLost && sql.type !== 'ROLLBACK');
}

function failStatement(_pool: ConnectionPool, { from }: StatementCall): PartCall {
  return resultFor(from, null, CONNECTION_LOST);
}

function isServer({ server }: ConnectionPool, { peer }: LinkChange): boolean {
  return peer === server;
}

function failAll({ pending }: ConnectionPool): readonly PartCall[] {
  return listInSendOrder(pending).map(([, part]) => resultFor(part, null, CONNECTION_LOST));
}

function loseConnections(pool: ConnectionPool): Partial<ConnectionPool> {
  const { losses, taken, pending } = pool;
  const orphans = Object.entries(pending).map(([request, part]) => {
    const by = taken.find((one) => one.part === part)?.by ?? part;
    return [request, { session: nameSession(pool, part), by }] as const;
  });
  const lost = taken.map((one): ConnectionHolder => ({ ...one, isLost: true }));
  return {
    isDown: true,
    losses: losses + 1,
    pending: {},
    taken: lost,
    orphans: Object.fromEntries(orphans),
  };
}

function reconnect(): Partial<ConnectionPool> {
  return { isDown: false, pending: {} };
}
