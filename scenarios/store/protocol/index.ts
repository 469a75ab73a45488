/**
 * wrpme's entry store: a single daemon or a hive of them (`hive.ts`), the client library, and the
 * programs that use it. Names come from the C API, without the prefix.
 */
import type { Micros } from '../../../sim-core/base/time.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../../sim-core/kernel/parts/part.ts';
import { lock } from '../../locks/protocol/index.ts';
import { clientMachine, TIMEOUT } from './nodes/client.machine.ts';
import type { StorageOptions } from './nodes/durability.ts';
import { EXPIRY } from './nodes/expiry.ts';
import { pipeliningMachine } from './nodes/pipelining.machine.ts';
import { increment, type Increment } from './programs/increment.ts';
import { play, type Player } from './programs/play.ts';
import { tick, type Ticker } from './programs/tick.ts';
import { writeThenRead, type Timing, type WriteThenRead } from './programs/write-then-read.ts';
import type { Contents } from './nodes/rules.ts';
import { getLockedEntries, serverMachine } from './nodes/server.machine.ts';
import { streamMachine } from './nodes/stream.machine.ts';

export { hiveClient, hiveNode } from './nodes/hive.ts';
export type { Migration } from './nodes/hive.ts';
export type { ReadsReplicas } from './nodes/hive-server.ts';
export type { StorageOptions } from './nodes/durability.ts';
export type { Increment } from './programs/increment.ts';
export type { AfterConflict } from './programs/play.ts';
export type { Write } from './programs/write-then-read.ts';

export function storeServer(
  name: string,
  contents: Contents,
  storage: StorageOptions = {},
): NodeSpec {
  const store = definePart({
    name: 'store',
    machine: serverMachine(contents, storage),
    timers: storage.expiry ? { expiry: EXPIRY } : {},
    durable: ['entries', 'versions'],
    records: [['entries', 'versions']],
    locks: getLockedEntries,
  });
  return defineNode(name, 'servers', [store]);
}

/** @param timeout the library's request timeout */
export function writingClient(
  name: string,
  server: string,
  options: Timing & WriteThenRead,
  timeout: Micros = TIMEOUT,
): NodeSpec {
  return defineNode(name, 'clients', [writeThenRead(options), library(server, timeout)]);
}

/**
 * Creates a client that runs a program from `programs/`.
 * @param parts the program and any other parts besides the client library
 * @param timeout the library's request timeout
 */
export function storeClient(
  name: string,
  server: string,
  parts: readonly Part[],
  timeout: Micros = TIMEOUT,
): NodeSpec {
  return defineNode(name, 'clients', [...parts, library(server, timeout)]);
}

export function countingClient(
  name: string,
  server: string,
  { think, alias, how }: { think: Micros; alias: string; how: Increment },
): NodeSpec {
  return defineNode(name, 'clients', [increment(alias, how, think), library(server)]);
}

export interface CountingThreads {
  readonly threads: readonly string[];
  readonly alias: string;
  readonly how: Increment;
  /** True if a thread holds a mutex while it reads and writes. */
  readonly mutex: boolean;
  /** Maximum delay before a thread starts. */
  readonly think: Micros;
}

/** Creates a process whose threads share a handle and each add one. */
export function countingThreads(
  name: string,
  server: string,
  { threads, alias, how, mutex, think }: CountingThreads,
): NodeSpec {
  const guard = mutex ? 'mutex' : undefined;
  const counting = threads.map((thread): Part => {
    return { ...increment(alias, how, think, guard), name: thread, thread };
  });
  const locks = mutex ? [lock('mutex', 'Lock')] : [];
  return defineNode(name, 'clients', [...counting, ...locks, ...manyHandles(server)]);
}

/** Creates a client that either waits for each reply or opens a handle for each call. */
export function tickingClient(name: string, server: string, ticker: Ticker): NodeSpec {
  const libraryParts = ticker.waits ? [library(server)] : manyHandles(server);
  return defineNode(name, 'clients', [tick(ticker), ...libraryParts]);
}

/** Creates the library parts for concurrent calls. */
function manyHandles(server: string): readonly Part[] {
  const handle = { ...library(server), name: 'handle', instances: true };
  const pipeline = definePart({
    name: 'store',
    machine: pipeliningMachine(),
    timers: {},
    durable: [],
  });
  return [pipeline, definePart(handle)];
}

/** Creates a client that streams an entry in chunks of at most `bufferSize` characters. */
export function playingClient(
  name: string,
  server: string,
  player: Player & { readonly bufferSize: number },
): NodeSpec {
  const machine = streamMachine(player.bufferSize);
  const stream = definePart({ name: 'stream', machine, timers: {}, durable: [] });
  return storeClient(name, server, [play(player), stream]);
}

/** @param resends true for the bug of sending a write again after each timeout */
export function library(server: string, timeout: Micros = TIMEOUT, resends = false): Part {
  return definePart({
    name: 'store',
    machine: clientMachine(server, resends),
    timers: { timeout: { low: timeout, high: timeout } },
    durable: [],
  });
}
