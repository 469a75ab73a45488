/**
 * A process's PostgreSQL connection pool (SQLAlchemy's pool). If no connection is free, the caller
 * waits without a timeout. Each statement uses the calling part's connection.
 */
import type { Json } from '../../base/json.ts';
import { address, type NodeId } from '../../base/names.ts';
import { call, chartOf, fact, send, update, when } from '../../kernel/chart.ts';
import type { Outgoing, PartCall, Payload } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import type { PartInput } from '../../kernel/part.ts';
import type { LinkChange, Replied, Statement } from './messages.ts';

export type Connections = {
  readonly self: NodeId;
  readonly server: NodeId;
  /** Number of connections in the pool. */
  readonly size: number;
  /** Holders of connections. One part may hold several. */
  readonly taken: readonly Taken[];
  readonly waiting: readonly Taken[];
  readonly isDown: boolean;
  /** Number of times the connections were lost. Each loss starts new sessions. */
  readonly losses: number;
  /** Number of statements sent, across all restarts of the process. */
  readonly sent: number;
  readonly pending: { readonly [request: string]: string };
};

type Taken = { readonly part: string; readonly by: string };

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

const { createMachine } = chartOf<
  Connections,
  ConnectCall | StatementCall | Replied | LinkChange
>()();

export const connectionsChart = createMachine({
  id: 'connections',
  context: ({ input }) => initial(input),
  on: {
    connect: [
      { guard: when(isFree), actions: [fact(holds), update(take), call(told)] },
      { actions: [fact(wants), update(wait)] },
    ],
    disconnect: {
      actions: [
        fact(releases),
        update(giveBack),
        fact(nextHolds),
        call(tellNext),
        update(takeNext),
      ],
    },
    execute: [
      { guard: when(isDown), actions: call(refused) },
      { actions: [update(count), send(statement)] },
    ],
    reply: { guard: when(isPending), actions: [call(result), update(forget)] },
    'link.down': { guard: when(isServer), actions: [call(failAll), update(lose)] },
    'link.up': { guard: when(isServer), actions: update(regain) },
  },
});

const LIVES = 100_000;

function initial({ self, opened, lives = 0 }: PartInput): Connections {
  const { server, size } = opened as Pick<Connections, 'server' | 'size'>;
  return {
    self: self.node,
    server,
    size,
    taken: [],
    waiting: [],
    isDown: false,
    losses: lives,
    sent: lives * LIVES,
    pending: {},
  };
}

function isFree({ taken, size }: Connections): boolean {
  return taken.length < size;
}

function share({ self }: Connections, by: string) {
  return { resource: `a connection of ${self}`, mode: 'exclusive', by } as const;
}

function has({ taken }: Connections, by: string): boolean {
  return taken.some((one) => one.by === by);
}

/** Emits `holds` only for a job's first connection. */
function holds(pool: Connections, { by }: ConnectCall): readonly Fact[] {
  return has(pool, by) ? [] : [{ fact: 'holds', ...share(pool, by) }];
}

function wants(pool: Connections, { by }: ConnectCall): Fact {
  const again = has(pool, by) ? { again: true as const } : {};
  return { fact: 'wants', pool: true, ...again, ...share(pool, by) };
}

function take({ taken }: Connections, { from, by }: ConnectCall): Partial<Connections> {
  return { taken: [...taken, { part: from, by }] };
}

function wait({ waiting }: Connections, { from, by }: ConnectCall): Partial<Connections> {
  return { waiting: [...waiting, { part: from, by }] };
}

function told(_pool: Connections, { from }: ConnectCall): PartCall {
  return resultFor(from);
}

function placeOf({ taken }: Connections, { from, by }: ConnectCall): number {
  return taken.findLastIndex((one) => one.part === from && one.by === by);
}

function releases(pool: Connections, call: ConnectCall): readonly Fact[] {
  const isLast = pool.taken.filter(({ by }) => by === call.by).length === 1;
  return isLast ? [{ fact: 'releases', ...share(pool, call.by) }] : [];
}

function giveBack(pool: Connections, call: ConnectCall): Partial<Connections> {
  const place = placeOf(pool, call);
  return { taken: pool.taken.filter((_, at) => at !== place) };
}

function nextIn({ taken, waiting, size }: Connections): Taken | undefined {
  return taken.length < size ? waiting[0] : undefined;
}

function nextHolds(pool: Connections): readonly Fact[] {
  const next = nextIn(pool);
  return next ? [{ fact: 'holds', ...share(pool, next.by) }] : [];
}

function tellNext(pool: Connections): readonly PartCall[] {
  const next = nextIn(pool);
  return next ? [resultFor(next.part)] : [];
}

function takeNext(pool: Connections): Partial<Connections> {
  const next = nextIn(pool);
  return next ? { taken: [...pool.taken, next], waiting: pool.waiting.slice(1) } : {};
}

// Statement execution.

function requestOf({ self, sent }: Connections): string {
  return `${self}.${sent}`;
}

function count(pool: Connections, { from }: StatementCall): Partial<Connections> {
  const next = { ...pool, sent: pool.sent + 1 };
  return { sent: next.sent, pending: { ...pool.pending, [requestOf(next)]: from } };
}

function statement(pool: Connections, asking: StatementCall): Outgoing {
  const { from, by, statement: asked, second } = asking;
  const { type, ...rest } = asked;
  const { self, losses } = pool;
  const which = `${losses > 0 ? `.${losses + 1}` : ''}${second ? '.again' : ''}`;
  const session = `${self}.${from.replace('#', '.')}${which}`;
  const payload = { ...rest, by, session } as Payload;
  return { to: address(pool.server, 'postgres'), type, payload, request: requestOf(pool) };
}

function isPending({ pending }: Connections, { request }: Replied): boolean {
  return Object.hasOwn(pending, request);
}

function result({ pending }: Connections, { request, value, error }: Replied): PartCall {
  return resultFor(pending[request] ?? '', value, error);
}

function forget({ pending }: Connections, { request }: Replied): Partial<Connections> {
  const { [request]: _done, ...rest } = pending;
  return { pending: rest };
}

function resultFor(part: string, value: Json = null, error = ''): PartCall {
  return { part, type: 'result', payload: { value, error } };
}

const LOST = 'OperationalError: server closed the connection unexpectedly';

function isDown(pool: Connections): boolean {
  return pool.isDown;
}

function refused(_pool: Connections, { from }: StatementCall): PartCall {
  return resultFor(from, null, LOST);
}

function isServer({ server }: Connections, { peer }: LinkChange): boolean {
  return peer === server;
}

function failAll({ pending }: Connections): readonly PartCall[] {
  return Object.values(pending).map((part) => resultFor(part, null, LOST));
}

function lose({ losses }: Connections): Partial<Connections> {
  return { isDown: true, losses: losses + 1, pending: {} };
}

function regain(): Partial<Connections> {
  return { isDown: false };
}
