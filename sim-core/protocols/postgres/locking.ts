/**
 * Locking rules: which statements may proceed, and which wait for a transaction to end. They follow
 * section 13.3 (Explicit Locking) of PostgreSQL's manual, as far as the lessons need it.
 */
import type { NodeId } from '../../base/names.ts';
import type { PartCall, ReplyEffect } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import type { Asked, LinkChange, Ran } from './messages.ts';

export type Postgres = {
  /**
   * The uncommitted session that created each table or row, by name. '' means that it is committed
   * and visible to all.
   */
  readonly tables: Made;
  readonly rows: Made;
  /** Tables that open transactions are reading. */
  readonly reading: readonly { readonly table: string; readonly session: string }[];
  /** Running and waiting statements, in order of arrival. */
  readonly asked: readonly Pending[];
  /** Sessions whose client has disconnected. Each ends when its running statement ends. */
  readonly gone: readonly string[];
  /** The job or user of each session, and its node. */
  readonly sessions: { readonly [session: string]: Party };
  /** The number of each client's last statement. */
  readonly heard: { readonly [client: string]: number };
};

type Made = { readonly [name: string]: string };
type Party = { readonly by: string; readonly from: NodeId };
type Pending = Asked & { readonly runs: boolean };

export const EMPTY: Postgres = {
  tables: {},
  rows: {},
  reading: [],
  asked: [],
  gone: [],
  sessions: {},
  heard: {},
};

/** Returns the table or row that a statement needs exclusively, if any. */
function wantedBy(asked: Asked): { readonly of: 'tables' | 'rows'; readonly name: string } | null {
  switch (asked.type) {
    case 'CREATE TABLE':
      return { of: 'tables', name: asked.query };
    case 'DROP TABLE':
      return { of: 'tables', name: asked.table };
    case 'INSERT':
      return { of: 'rows', name: asked.row };
    default:
      return null;
  }
}

function resourceOf(asked: Asked): string {
  const wanted = wantedBy(asked);
  return wanted ? `${wanted.of === 'tables' ? 'table' : 'row'} ${wanted.name}` : '';
}

/**
 * True if another open transaction holds the statement's resource. The outcome of that transaction
 * determines the statement's result.
 */
function mustWait({ tables, rows, reading }: Postgres, asked: Asked): boolean {
  const wanted = wantedBy(asked);
  if (!wanted) return false;
  const maker = (wanted.of === 'tables' ? tables : rows)[wanted.name] ?? '';
  const isMade = maker !== '' && maker !== asked.session;
  const isRead =
    asked.type === 'DROP TABLE' &&
    reading.some(({ table, session }) => table === wanted.name && session !== asked.session);
  return isMade || isRead;
}

/** Returns the immediate reply to a statement, or null if the statement has to run first. */
function answerTo({ tables, rows }: Postgres, asked: Asked): ReplyEffect | null {
  const { replyTo: to, request } = asked;
  const says = (payload: ReplyEffect['payload']): ReplyEffect => {
    return { type: 'reply', to, request, ...(payload ? { payload } : {}) };
  };
  switch (asked.type) {
    case 'SELECT':
      return null;
    case 'CREATE TABLE': {
      if (!Object.hasOwn(tables, asked.query)) return null;
      return says(
        asked.ifNotExists ? { value: true } : { error: `relation "${asked.query}" already exists` },
      );
    }
    case 'SELECT EXISTS':
      return says({ value: tables[asked.table] === '' });
    case 'INSERT': {
      const isThere = rows[asked.row] === '';
      return says(isThere ? { error: 'duplicate key value violates unique constraint' } : {});
    }
    default:
      return says({});
  }
}

/** Returns the state after an instantaneous statement, or after a query has been computed. */
function after(postgres: Postgres, asked: Asked): Postgres {
  const { session } = asked;
  switch (asked.type) {
    case 'INSERT':
      if (postgres.rows[asked.row] === '') return postgres;
      return { ...postgres, rows: { ...postgres.rows, [asked.row]: session } };
    case 'DELETE': {
      const { [asked.row]: _gone, ...rows } = postgres.rows;
      return { ...postgres, rows };
    }
    case 'DROP TABLE': {
      const { [asked.table]: _gone, ...tables } = postgres.tables;
      return { ...postgres, tables };
    }
    case 'COMMIT':
    case 'ROLLBACK':
      return ended(postgres, session, asked.type === 'COMMIT');
    default:
      return postgres;
  }
}

/**
 * Ends a transaction. Its tables and rows become visible to all on commit, and are discarded
 * otherwise.
 */
function ended(postgres: Postgres, session: string, isCommitted: boolean): Postgres {
  const settled = (made: Made): Made =>
    Object.fromEntries(
      Object.entries(made).flatMap(([name, maker]): [string, string][] => {
        if (maker !== session) return [[name, maker]];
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
function letGo({ tables, rows, reading, sessions }: Postgres, session: string): readonly Fact[] {
  const by = sessions[session]?.by ?? session;
  const own = (made: Made, what: string) =>
    Object.entries(made).flatMap(([name, maker]) => (maker === session ? [`${what} ${name}`] : []));
  const read = reading
    .filter((one) => one.session === session)
    .map(({ table }) => `table ${table}`);
  const share = { by, in: 'PostgreSQL' };
  return [
    ...[...own(tables, 'table'), ...own(rows, 'row')].map((resource): Fact => ({
      fact: 'releases',
      resource,
      mode: 'exclusive',
      ...share,
    })),
    ...read.map((resource): Fact => ({ fact: 'releases', resource, mode: 'shared', ...share })),
  ];
}

// Rule functions that the state machine applies to a statement.

/**
 * True for a duplicate. A real connection never delivers twice, so a message that the user
 * duplicates is dropped.
 */
export function isRepeated({ heard }: Postgres, asked: Asked): boolean {
  return numberOf(asked) <= (heard[asked.from] ?? 0);
}

/** `A.12` is A's twelfth statement. */
function numberOf({ request }: Asked): number {
  return Number(request.slice(request.lastIndexOf('.') + 1));
}

export function take(postgres: Postgres, asked: Asked): Partial<Postgres> {
  const { session, by, from } = asked;
  return {
    heard: { ...postgres.heard, [from]: numberOf(asked) },
    asked: [...postgres.asked, { ...asked, runs: false }],
    sessions: { ...postgres.sessions, [session]: { by, from } },
  };
}

export function wants(postgres: Postgres, asked: Asked): readonly Fact[] {
  if (!mustWait(postgres, asked)) return [];
  const { by } = asked;
  return [{ fact: 'wants', resource: resourceOf(asked), mode: 'exclusive', by, in: 'PostgreSQL' }];
}

/** Returns the first pending statement that is not blocked. */
function nextIn(postgres: Postgres): Pending | undefined {
  return postgres.asked.find((one) => !one.runs && !mustWait(postgres, one));
}

export function hasNext(postgres: Postgres): boolean {
  return nextIn(postgres) !== undefined;
}

export function isLong(postgres: Postgres): boolean {
  const next = nextIn(postgres);
  return next !== undefined && answerTo(postgres, next) === null;
}

/** Returns facts for the locks that the next statement acquires or releases. */
export function gets(postgres: Postgres): readonly Fact[] {
  const next = nextIn(postgres);
  if (!next) return [];
  const { by, type } = next;
  const share = { by, in: 'PostgreSQL' };
  const ends = type === 'COMMIT' || type === 'ROLLBACK' ? letGo(postgres, next.session) : [];
  const resource = resourceOf(next);
  const isNew = type === 'CREATE TABLE' || type === 'INSERT';
  const answer = answerTo(postgres, next);
  const isRefused = answer?.payload !== undefined && 'error' in answer.payload;
  const reads = 'reads' in next ? (next.reads ?? []) : [];
  return [
    ...ends,
    ...(isNew && !isRefused
      ? [{ fact: 'holds', resource, mode: 'exclusive', ...share } as const]
      : resource === ''
        ? []
        : [{ fact: 'releases', resource, mode: 'exclusive', ...share } as const]),
    ...reads.map((table): Fact => {
      return { fact: 'holds', resource: `table ${table}`, mode: 'shared', ...share };
    }),
  ];
}

/** Starts a backend process for the next statement. */
export function run(postgres: Postgres): PartCall | readonly PartCall[] {
  const next = nextIn(postgres);
  if (!next || !('takes' in next)) return [];
  const { session, type, query, takes } = next;
  return { part: 'queries', type: 'run', payload: { session, what: type, query, takes } };
}

export function running(postgres: Postgres): Partial<Postgres> {
  const next = nextIn(postgres);
  if (!next || !('takes' in next)) return {};
  const { session, type, query, reads = [] } = next;
  return {
    asked: postgres.asked.map((one) => (one === next ? { ...one, runs: true } : one)),
    tables: type === 'CREATE TABLE' ? { ...postgres.tables, [query]: session } : postgres.tables,
    reading: [...postgres.reading, ...reads.map((table) => ({ table, session }))],
  };
}

export function answer(postgres: Postgres): readonly ReplyEffect[] {
  const next = nextIn(postgres);
  const said = next ? answerTo(postgres, next) : null;
  return said ? [said] : [];
}

export function answered(postgres: Postgres): Partial<Postgres> {
  const next = nextIn(postgres);
  if (!next) return {};
  const rest = { ...postgres, asked: postgres.asked.filter((one) => one !== next) };
  return after(rest, next);
}

// Finds the statement whose query has finished.

function ranIn({ asked }: Postgres, { session }: Ran): Pending | undefined {
  return asked.find((one) => one.runs && one.session === session);
}

export function isGone({ gone }: Postgres, { session }: Ran): boolean {
  return gone.includes(session);
}

export function executed(postgres: Postgres, ran: Ran): readonly Fact[] {
  const asked = ranIn(postgres, ran);
  if (!asked || !('query' in asked)) return [];
  if (asked.type === 'CREATE TABLE' && asked.isWorkedOut) return [];
  const includes = asked.type === 'CREATE TABLE' ? (asked.includes ?? []) : [];
  return [...includes, asked.query].map((request) => ({ fact: 'executed', request }));
}

export function tellRan(postgres: Postgres, ran: Ran): readonly ReplyEffect[] {
  const asked = ranIn(postgres, ran);
  return asked ? [{ type: 'reply', to: asked.replyTo, request: asked.request }] : [];
}

export function forget(postgres: Postgres, ran: Ran): Partial<Postgres> {
  const asked = ranIn(postgres, ran);
  return { asked: postgres.asked.filter((one) => one !== asked) };
}

export function rollBackRan(postgres: Postgres, ran: Ran): Partial<Postgres> {
  return ended({ ...postgres, ...forget(postgres, ran) }, ran.session, false);
}

export function letGoRan(postgres: Postgres, { session }: Ran): readonly Fact[] {
  return letGo(postgres, session);
}

// Splits a disconnected client's sessions into running and idle ones. Running statements continue,
// and idle sessions are rolled back.

function lostWith({ sessions, asked }: Postgres, { peer }: LinkChange) {
  const own = Object.keys(sessions).filter((session) => sessions[session]?.from === peer);
  const isRunning = (session: string) => asked.some((one) => one.runs && one.session === session);
  return { running: own.filter(isRunning), idle: own.filter((one) => !isRunning(one)) };
}

export function lose(postgres: Postgres, change: LinkChange): Partial<Postgres> {
  const { running: left, idle } = lostWith(postgres, change);
  const waiting = postgres.asked.filter(({ session }) => !idle.includes(session));
  let state: Postgres = { ...postgres, asked: waiting, gone: [...postgres.gone, ...left] };
  for (const session of idle) state = ended(state, session, false);
  return state;
}

export function letGoLost(postgres: Postgres, change: LinkChange): readonly Fact[] {
  return lostWith(postgres, change).idle.flatMap((session) => letGo(postgres, session));
}
