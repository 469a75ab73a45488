/**
 * Redis database and command execution. The functions are pure, and take the time as an argument.
 */
import { unreachable } from '../../../sim-core/base/assert.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import { isError, isWrite, type Command, type Reply } from './commands.ts';

export type Database = { readonly [key: string]: Entry };

type Entry = {
  /** A string or a hash. */
  readonly value: string | Hash;
  /** Expiry time on the server's clock, or 0 if the key never expires. */
  readonly until: Micros;
};

/** Fields in insertion order, which is how Redis returns a small hash. */
type Hash = readonly (readonly [field: string, value: string])[];

/** A script is atomic. As with `redis.call`, a failed call ends the script with its error. */
type Script = (call: Call, keys: readonly string[], args: readonly string[]) => Reply;
export type Call = (command: Command) => Reply;
export type Scripts = { readonly [name: string]: Script };

export interface CommandResult {
  readonly db: Database;
  readonly reply: Reply;
  /** Keys that the command wrote. Defaults to none. */
  readonly keys?: readonly string[];
}

const WRONGTYPE: Reply = {
  error: 'WRONGTYPE Operation against a key holding the wrong kind of value',
};
const NOT_A_NUMBER: Reply = { error: 'ERR value is not an integer or out of range' };
const OVERFLOW: Reply = { error: 'ERR increment or decrement would overflow' };
export const READONLY: Reply = { error: "READONLY You can't write against a read only replica." };

/** Redis counters are signed 64-bit integers. */
const INT64_MAX = 0x7fff_ffff_ffff_ffffn;
const INT64_MIN = -INT64_MAX - 1n;

/** @param now the time on the server's clock */
export function executeCommand(
  db: Database,
  command: Command,
  now: Micros,
  scripts: Scripts,
): CommandResult {
  const unchanged = (reply: Reply): CommandResult => ({ db, reply });
  switch (command.type) {
    case 'EVAL':
      return evaluate(db, command, scripts, (data, call) =>
        executeCommand(data, call, now, scripts),
      );
    case 'FLUSHDB':
      return { db: {}, reply: 'OK', keys: Object.keys(db) };
    case 'SETNX':
      return setIfNew(db, command);
    case 'SET':
      return set(db, command, now);
    default: {
      const entry = getEntry(db, command.key);
      const isHash = typeof entry?.value === 'object';
      const wantsHash = command.type.startsWith('H');
      const acceptsAnyType = ['DEL', 'EXISTS', 'PTTL', 'PEXPIRE'].includes(command.type);
      if (entry && !acceptsAnyType && isHash !== wantsHash) return unchanged(WRONGTYPE);
      return executeOnKey(db, command, now, entry);
    }
  }
}

/**
 * Returns a replica's reply to a client. The replica hides keys that have expired by its own clock,
 * and runs a script until the script tries to write.
 */
export function replyAsReplica(
  db: Database,
  command: Command,
  now: Micros,
  scripts: Scripts,
): Reply {
  const live = Object.entries(db).filter(([, { until }]) => until === 0 || now < until);
  const execute: Execute = (data, call) => {
    if (call.type === 'EVAL') return evaluate(data, call, scripts, execute);
    return isWrite(call) ? { db: data, reply: READONLY } : executeCommand(data, call, now, scripts);
  };
  return execute(Object.fromEntries(live), command).reply;
}

type Execute = (db: Database, command: Command) => CommandResult;

type KeyCommand = Exclude<Command, { type: 'EVAL' | 'FLUSHDB' | 'SETNX' | 'SET' }>;

function executeOnKey(
  db: Database,
  command: KeyCommand,
  now: Micros,
  entry: Entry | undefined,
): CommandResult {
  const { key } = command;
  const hash = typeof entry?.value === 'object' ? entry.value : [];
  const text = typeof entry?.value === 'string' ? entry.value : null;
  const unchanged = (reply: Reply): CommandResult => ({ db, reply });
  switch (command.type) {
    case 'GET':
      return unchanged(text);
    case 'EXISTS':
      return unchanged(entry ? 1 : 0);
    case 'DEL':
      return { db: withoutKey(db, key), reply: entry ? 1 : 0, keys: entry ? [key] : [] };
    case 'INCR':
      return increment(db, key, entry);
    case 'PTTL':
      return unchanged(entry ? timeToLive(entry, now) : -2);
    case 'PEXPIRE':
      return expire(db, command, now, entry);
    case 'HGET':
      return unchanged(getField(hash, command.field));
    case 'HSET': {
      const { field, value } = command;
      const index = hash.findIndex(([name]) => name === field);
      const isNew = index < 0;
      const written = [field, value] as const;
      const set = isNew ? [...hash, written] : hash.with(index, written);
      const next = { until: 0, ...entry, value: set };
      return { db: { ...db, [key]: next }, reply: isNew ? 1 : 0, keys: [key] };
    }
    case 'HDEL': {
      const rest = hash.filter(([name]) => name !== command.field);
      if (rest.length === hash.length) return unchanged(0);
      const isEmpty = rest.length === 0;
      const next = isEmpty
        ? withoutKey(db, key)
        : { ...db, [key]: { until: 0, ...entry, value: rest } };
      return { db: next, reply: 1, keys: [key] };
    }
    case 'HLEN':
      return unchanged(hash.length);
    case 'HKEYS':
      return unchanged(hash.map(([field]) => field));
    case 'HGETALL':
      return unchanged(hash.flat());
    case 'HMGET':
      return unchanged(command.fields.map((field) => getField(hash, field)));
    default:
      return unreachable(command);
  }
}

/** A clock that was set back can give a negative deadline. Only 0 means that there is none. */
function getDeadline(now: Micros, milliseconds: number): Micros {
  return now + ms(milliseconds) || 1;
}

/** In milliseconds; −1 if the key has no deadline. */
function timeToLive({ until }: Entry, now: Micros): number {
  return until === 0 ? -1 : Math.max(0, Math.ceil((until - now) / 1000));
}

function getField(hash: Hash, field: string): string | null {
  return hash.find(([name]) => name === field)?.[1] ?? null;
}

function set(db: Database, command: Extract<Command, { type: 'SET' }>, now: Micros): CommandResult {
  const { key, value, NX = false, PX } = command;
  if (PX !== undefined && !(PX > 0)) {
    return { db, reply: { error: "ERR invalid expire time in 'set' command" } };
  }
  if (NX && getEntry(db, key)) return { db, reply: null };
  const until = PX === undefined ? 0 : getDeadline(now, PX);
  return { db: { ...db, [key]: { value, until } }, reply: 'OK', keys: [key] };
}

function setIfNew(
  db: Database,
  { key, value }: Extract<Command, { type: 'SETNX' }>,
): CommandResult {
  if (getEntry(db, key)) return { db, reply: 0 };
  return { db: { ...db, [key]: { value, until: 0 } }, reply: 1, keys: [key] };
}

/** The reply is a decimal string if a JavaScript number cannot hold it exactly. */
function increment(db: Database, key: string, entry: Entry | undefined): CommandResult {
  const before = parseInteger(entry?.value ?? '0');
  if (before === null) return { db, reply: NOT_A_NUMBER };
  if (before === INT64_MAX) return { db, reply: OVERFLOW };
  const value = String(before + 1n);
  const reply = Number.isSafeInteger(Number(value)) ? Number(value) : value;
  return { db: { ...db, [key]: { until: 0, ...entry, value } }, reply, keys: [key] };
}

/** Redis accepts only the canonical form: no leading zeros, no plus sign and no `-0`. */
function parseInteger(value: Entry['value']): bigint | null {
  if (typeof value !== 'string' || !/^(0|-?[1-9]\d*)$/.test(value)) return null;
  const integer = BigInt(value);
  return INT64_MIN <= integer && integer <= INT64_MAX ? integer : null;
}

function expire(
  db: Database,
  { key, milliseconds }: Extract<Command, { type: 'PEXPIRE' }>,
  now: Micros,
  entry: Entry | undefined,
): CommandResult {
  if (!entry) return { db, reply: 0 };
  if (!(milliseconds > 0)) return { db: withoutKey(db, key), reply: 1 };
  return { db: { ...db, [key]: { ...entry, until: getDeadline(now, milliseconds) } }, reply: 1 };
}

/** Unwinds a script whose call has failed. */
class FailedCall extends Error {}

/** Runs a script. Writes made before a failure are not rolled back. */
function evaluate(
  db: Database,
  { script, keys, args }: Extract<Command, { type: 'EVAL' }>,
  scripts: Scripts,
  execute: Execute,
): CommandResult {
  const run = Object.hasOwn(scripts, script) ? scripts[script] : undefined;
  if (!run) return { db, reply: { error: 'NOSCRIPT No matching script.' } };
  let written = db;
  const changed = new Set<string>();
  const call: Call = (command) => {
    const result = execute(written, command);
    written = result.db;
    for (const key of result.keys ?? []) changed.add(key);
    if (isError(result.reply)) throw new FailedCall(result.reply.error);
    return result.reply;
  };
  let reply: Reply;
  try {
    reply = run(call, keys, args);
  } catch (error) {
    if (!(error instanceof FailedCall)) throw error;
    reply = { error: error.message };
  }
  return { db: written, reply, keys: [...changed] };
}

function getEntry(db: Database, key: string): Entry | undefined {
  return Object.hasOwn(db, key) ? db[key] : undefined;
}

function withoutKey(db: Database, key: string): Database {
  const { [key]: _gone, ...rest } = db;
  return rest;
}

/** Returns the earliest expiry time, or 0 if no key expires. */
export function nextExpiry(db: Database): Micros {
  let due = 0;
  // Called for every command, and most keys never expire, so avoid allocating a list.
  for (const key in db) {
    const until = db[key]?.until ?? 0;
    if (until !== 0 && (due === 0 || until < due)) due = until;
  }
  return due;
}

/** Removes the keys that expire next. */
export function removeExpired(db: Database): {
  readonly db: Database;
  readonly keys: readonly string[];
} {
  const due = nextExpiry(db);
  const keys = Object.keys(db).filter((key) => due !== 0 && db[key]?.until === due);
  return {
    db: Object.fromEntries(Object.entries(db).filter(([key]) => !keys.includes(key))),
    keys,
  };
}

/** Converts a reply to a client result. redis-py raises `ResponseError` for an error. */
export function toClientResult(reply: Reply): { readonly value: Json; readonly error: string } {
  if (isError(reply)) return { value: null, error: `ResponseError: ${reply.error}` };
  return { value: reply, error: '' };
}
