/**
 * Locking rules: which statements may proceed, and which wait for a transaction to end. They follow
 * section 13.3 (Explicit Locking) of PostgreSQL's manual, as far as the lessons need it.
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { PartCall, ReplyEffect } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import {
  CONNECTION_LOST,
  type StatementRequest,
  type LinkChange,
  type QueryFinished,
} from './messages.ts';

export type Postgres = {
  /**
   * For each table or row, by name, the session that created it and has not committed yet. '' means
   * that it is committed and visible to all.
   */
  readonly tables: Creators;
  readonly rows: Creators;
  /** Tables that open transactions are reading. */
  readonly reading: readonly { readonly table: string; readonly session: string }[];
  /** Running and waiting statements, in order of arrival. */
  readonly asked: readonly PendingStatement[];
  /** Sessions whose client has disconnected. Each ends when its running statement ends. */
  readonly gone: readonly string[];
  /** The job or user of each session, and its node. */
  readonly sessions: { readonly [session: string]: SessionOwner };
  /** The number of each client's last statement. */
  readonly heard: { readonly [client: string]: number };
  /** Sessions that ended with their connection. A paused client may still try to use one. */
  readonly closed: readonly string[];
  readonly disk: Pick<Postgres, 'tables' | 'rows' | 'closed'>;
};

type Creators = { readonly [name: string]: string };
type SessionOwner = { readonly by: string; readonly from: NodeId };
type PendingStatement = StatementRequest & { readonly runs: boolean };

export const EMPTY: Postgres = {
  tables: {},
  rows: {},
  reading: [],
  asked: [],
  gone: [],
  sessions: {},
  heard: {},
  closed: [],
  disk: { tables: {}, rows: {}, closed: [] },
};

/** Returns the table or row that a statement needs exclusively, if any. */
function getExclusiveResource(
  statement: StatementRequest,
): { readonly of: 'tables' | 'rows'; readonly name: string } | null {
  switch (statement.type) {
    case 'CREATE TABLE':
      return { of: 'tables', name: statement.query };
    case 'DROP TABLE':
      return { of: 'tables', name: statement.table };
    case 'INSERT':
      return { of: 'rows', name: statement.row };
    default:
      return null;
  }
}

function getResourceName(statement: StatementRequest): string {
  const wanted = getExclusiveResource(statement);
  return wanted ? `${wanted.of === 'tables' ? 'table' : 'row'} ${wanted.name}` : '';
}

/**
 * True if another open transaction holds the statement's resource. The outcome of that transaction
 * determines the statement's result.
 */
function mustWait({ tables, rows, reading }: Postgres, statement: StatementRequest): boolean {
  const wanted = getExclusiveResource(statement);
  if (!wanted) return false;
  const creator = (wanted.of === 'tables' ? tables : rows)[wanted.name] ?? '';
  const isUncommitted = creator !== '' && creator !== statement.session;
  const isRead =
    statement.type === 'DROP TABLE' &&
    reading.some(({ table, session }) => table === wanted.name && session !== statement.session);
  return isUncommitted || isRead;
}

/** Returns the immediate reply to a statement, or null if the statement has to run first. */
function getImmediateReply(
  { tables, rows }: Postgres,
  statement: StatementRequest,
): ReplyEffect | null {
  const { replyTo: to, request } = statement;
  const replyWith = (payload: ReplyEffect['payload']): ReplyEffect => {
    return { type: 'reply', to, request, ...(payload ? { payload } : {}) };
  };
  switch (statement.type) {
    case 'SELECT':
      return null;
    case 'CREATE TABLE': {
      if (!Object.hasOwn(tables, statement.query)) return null;
      return replyWith(
        statement.ifNotExists
          ? { value: true }
          : { error: `relation "${statement.query}" already exists` },
      );
    }
    case 'SELECT EXISTS':
      return replyWith({ value: tables[statement.table] === '' });
    case 'INSERT': {
      const isThere = rows[statement.row] === '';
      return replyWith(isThere ? { error: 'duplicate key value violates unique constraint' } : {});
    }
    default:
      return replyWith({});
  }
}

/** Returns the state after an instantaneous statement, or after a query has been computed. */
function applyStatement(postgres: Postgres, statement: StatementRequest): Postgres {
  const { session } = statement;
  switch (statement.type) {
    case 'INSERT':
      if (postgres.rows[statement.row] === '') return postgres;
      return { ...postgres, rows: { ...postgres.rows, [statement.row]: session } };
    case 'DELETE': {
      const { [statement.row]: _gone, ...rows } = postgres.rows;
      return { ...postgres, rows };
    }
    case 'DROP TABLE': {
      const { [statement.table]: _gone, ...tables } = postgres.tables;
      return { ...postgres, tables };
    }
    case 'COMMIT':
    case 'ROLLBACK':
      return endTransaction(postgres, session, statement.type === 'COMMIT');
    default:
      return postgres;
  }
}

/**
 * Ends a transaction. Its tables and rows become visible to all on commit, and are discarded
 * otherwise.
 */
function endTransaction(postgres: Postgres, session: string, isCommitted: boolean): Postgres {
  const settled = (creators: Creators): Creators =>
    Object.fromEntries(
      Object.entries(creators).flatMap(([name, creator]): [string, string][] => {
        if (creator !== session) return [[name, creator]];
        return isCommitted ? [[name, '']] : [];
      }),
    );
  const { [session]: _over, ...sessions } = postgres.sessions;
  return {
    ...postgres,
    tables: settled(postgres.tables),
    rows: settled(postgres.rows),
    reading: postgres.reading.filter((one) => one.session !== session),
    gone: postgres.gone.filter((one) => one !== session),
    sessions,
  };
}

/** Returns `releases` facts for everything that a transaction holds. */
function releaseLocks(
  { tables, rows, reading, sessions }: Postgres,
  session: string,
): readonly Fact[] {
  const by = sessions[session]?.by ?? session;
  const own = (creators: Creators, kind: string) =>
    Object.entries(creators).flatMap(([name, creator]) =>
      creator === session ? [`${kind} ${name}`] : [],
    );
  const read = reading
    .filter((one) => one.session === session)
    .map(({ table }) => `table ${table}`);
  const holder = { by, in: 'PostgreSQL' };
  return [
    ...[...own(tables, 'table'), ...own(rows, 'row')].map((resource): Fact => ({
      fact: 'releases',
      resource,
      mode: 'exclusive',
      ...holder,
    })),
    ...read.map((resource): Fact => ({ fact: 'releases', resource, mode: 'shared', ...holder })),
  ];
}

// Rule functions that the state machine applies to a statement.

/**
 * True for a duplicate. A real connection never delivers twice, so a message that the user
 * duplicates is dropped.
 */
export function isDuplicate({ heard }: Postgres, statement: StatementRequest): boolean {
  return statementNumber(statement) <= (heard[statement.from] ?? 0);
}

/** Returns the number in a request id. `A.12` is A's twelfth statement. */
function statementNumber({ request }: StatementRequest): number {
  return Number(request.slice(request.lastIndexOf('.') + 1));
}

export function isClosed({ closed }: Postgres, { session }: StatementRequest): boolean {
  return closed.includes(session);
}

export function rejectClosed(): ReplyEffect {
  return { type: 'reply', payload: { error: CONNECTION_LOST } };
}

export function enqueue(postgres: Postgres, statement: StatementRequest): Partial<Postgres> {
  const { session, by, from } = statement;
  return {
    heard: { ...postgres.heard, [from]: statementNumber(statement) },
    asked: [...postgres.asked, { ...statement, runs: false }],
    sessions: { ...postgres.sessions, [session]: { by, from } },
  };
}

export function wants(postgres: Postgres, statement: StatementRequest): readonly Fact[] {
  if (!mustWait(postgres, statement)) return [];
  const { by } = statement;
  return [
    {
      fact: 'wants',
      resource: getResourceName(statement),
      mode: 'exclusive',
      by,
      in: 'PostgreSQL',
    },
  ];
}

/** Returns the first pending statement that is not blocked. */
function nextRunnable(postgres: Postgres): PendingStatement | undefined {
  return postgres.asked.find((one) => !one.runs && !mustWait(postgres, one));
}

export function hasNext(postgres: Postgres): boolean {
  return nextRunnable(postgres) !== undefined;
}

export function isLong(postgres: Postgres): boolean {
  const next = nextRunnable(postgres);
  return next !== undefined && getImmediateReply(postgres, next) === null;
}

/** Returns facts for the locks that the next statement acquires or releases. */
export function acquiresLocks(postgres: Postgres): readonly Fact[] {
  const next = nextRunnable(postgres);
  if (!next) return [];
  const { by, type } = next;
  const holder = { by, in: 'PostgreSQL' };
  const ends = type === 'COMMIT' || type === 'ROLLBACK' ? releaseLocks(postgres, next.session) : [];
  const resource = getResourceName(next);
  const isNew = type === 'CREATE TABLE' || type === 'INSERT';
  const immediate = getImmediateReply(postgres, next);
  const isRejected = immediate?.payload !== undefined && 'error' in immediate.payload;
  const reads = 'reads' in next ? (next.reads ?? []) : [];
  return [
    ...ends,
    ...(isNew && !isRejected
      ? [{ fact: 'holds', resource, mode: 'exclusive', ...holder } as const]
      : resource === ''
        ? []
        : [{ fact: 'releases', resource, mode: 'exclusive', ...holder } as const]),
    ...reads.map((table): Fact => {
      return { fact: 'holds', resource: `table ${table}`, mode: 'shared', ...holder };
    }),
  ];
}

/** Starts a backend process for the next statement. */
export function startQuery(postgres: Postgres): PartCall | readonly PartCall[] {
  const next = nextRunnable(postgres);
  if (!next || !('takes' in next)) return [];
  const { session, type, query, takes } = next;
  return { part: 'queries', type: 'run', payload: { session, what: type, query, takes } };
}

export function markRunning(postgres: Postgres): Partial<Postgres> {
  const next = nextRunnable(postgres);
  if (!next || !('takes' in next)) return {};
  const { session, type, query, reads = [] } = next;
  return {
    asked: postgres.asked.map((one) => (one === next ? { ...one, runs: true } : one)),
    tables: type === 'CREATE TABLE' ? { ...postgres.tables, [query]: session } : postgres.tables,
    reading: [...postgres.reading, ...reads.map((table) => ({ table, session }))],
  };
}

export function replyAtOnce(postgres: Postgres): readonly ReplyEffect[] {
  const next = nextRunnable(postgres);
  const response = next ? getImmediateReply(postgres, next) : null;
  return response ? [response] : [];
}

export function completeStatement(postgres: Postgres): Partial<Postgres> {
  const next = nextRunnable(postgres);
  if (!next) return {};
  const rest = { ...postgres, asked: postgres.asked.filter((one) => one !== next) };
  return applyStatement(rest, next);
}

// Finds the statement whose query has finished.

function findFinished(
  { asked: statement }: Postgres,
  { session }: QueryFinished,
): PendingStatement | undefined {
  return statement.find((one) => one.runs && one.session === session);
}

export function isClientGone({ gone }: Postgres, { session }: QueryFinished): boolean {
  return gone.includes(session);
}

export function executed(postgres: Postgres, finished: QueryFinished): readonly Fact[] {
  const statement = findFinished(postgres, finished);
  if (!statement || !('query' in statement)) return [];
  if (statement.type === 'CREATE TABLE' && statement.isWorkedOut) return [];
  const includes = statement.type === 'CREATE TABLE' ? (statement.includes ?? []) : [];
  return [...includes, statement.query].map((request) => ({ fact: 'executed', request }));
}

export function replyWhenDone(postgres: Postgres, finished: QueryFinished): readonly ReplyEffect[] {
  const statement = findFinished(postgres, finished);
  return statement ? [{ type: 'reply', to: statement.replyTo, request: statement.request }] : [];
}

export function forget(postgres: Postgres, finished: QueryFinished): Partial<Postgres> {
  const statement = findFinished(postgres, finished);
  return { asked: postgres.asked.filter((one) => one !== statement) };
}

export function rollBackFinished(postgres: Postgres, finished: QueryFinished): Partial<Postgres> {
  return endTransaction({ ...postgres, ...forget(postgres, finished) }, finished.session, false);
}

export function releaseFinishedLocks(
  postgres: Postgres,
  { session }: QueryFinished,
): readonly Fact[] {
  return releaseLocks(postgres, session);
}

// Splits a disconnected client's sessions into running and idle ones. Running statements continue,
// and idle sessions are rolled back. The order of the sessions decides only the order of one step's
// `releases` facts, so a search may merge states that differ in it.

function sessionsLostWith({ sessions, asked: statement }: Postgres, { peer }: LinkChange) {
  const own = Object.keys(sessions).filter((session) => sessions[session]?.from === peer);
  const isRunning = (session: string) =>
    statement.some((one) => one.runs && one.session === session);
  return { running: own.filter(isRunning), idle: own.filter((one) => !isRunning(one)) };
}

export function dropSessions(postgres: Postgres, change: LinkChange): Partial<Postgres> {
  const { running: stillRunning, idle } = sessionsLostWith(postgres, change);
  const waiting = postgres.asked.filter(({ session }) => !idle.includes(session));
  let state: Postgres = { ...postgres, asked: waiting, gone: [...postgres.gone, ...stillRunning] };
  for (const session of idle) state = endTransaction(state, session, false);
  return { ...state, closed: [...new Set([...state.closed, ...stillRunning, ...idle])] };
}

export function releaseLostLocks(postgres: Postgres, change: LinkChange): readonly Fact[] {
  const { idle } = sessionsLostWith(postgres, change);
  const withdrawn = postgres.asked
    .filter(({ session }) => idle.includes(session))
    .map((statement): Fact => {
      const resource = getResourceName(statement);
      return { fact: 'releases', resource, mode: 'exclusive', by: statement.by, in: 'PostgreSQL' };
    });
  return [...withdrawn, ...idle.flatMap((session) => releaseLocks(postgres, session))];
}
