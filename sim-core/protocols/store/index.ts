/**
 * wrpme's entry store: one daemon, or a hive of them (`hive.ts`), the client library, and the
 * programs that use it. Names are those of the C API, less the prefix.
 */
import type { Micros } from '../../base/time.ts';
import { defineNode, definePart, type NodeSpec, type Part } from '../../kernel/part.ts';
import { lock } from '../locks/index.ts';
import { clientChart, TIMEOUT } from './client.machine.ts';
import type { Care } from './durability.ts';
import { EXPIRY } from './expiry.ts';
import { pipeliningChart } from './pipelining.machine.ts';
import { increment, type Increment } from './programs/increment.ts';
import { play, type Player } from './programs/play.ts';
import { tick, type Ticker } from './programs/tick.ts';
import { writeThenRead, type Pace, type WriteThenRead } from './programs/write-then-read.ts';
import type { Contents } from './rules.ts';
import { entriesOf, serverChart } from './server.machine.ts';
import { streamChart } from './stream.machine.ts';

export { hiveClient, hiveNode } from './hive.ts';
export type { Migration } from './hive.ts';
export type { ReadsReplicas } from './hive-server.ts';
export type { Care } from './durability.ts';
export type { Increment } from './programs/increment.ts';
export type { AfterConflict } from './programs/play.ts';
export type { Ticker } from './programs/tick.ts';
export type { Write, WriteThenRead } from './programs/write-then-read.ts';

export function storeServer(name: string, contents: Contents, care: Care = {}): NodeSpec {
  const store = definePart({
    name: 'store',
    machine: serverChart(contents, care),
    timers: care.expiry ? { expiry: EXPIRY } : {},
    durable: ['entries', 'versions'],
    locks: entriesOf,
  });
  return defineNode(name, 'servers', [store]);
}

/** @param timeout how long the library waits for an answer */
export function writingClient(
  name: string,
  server: string,
  what: Pace & WriteThenRead,
  timeout: Micros = TIMEOUT,
): NodeSpec {
  return defineNode(name, 'clients', [writeThenRead(what), library(server, timeout)]);
}

/**
 * A client that does what the programs in `programs/` say.
 * @param parts its program, and what else it is made of besides the client library
 * @param timeout how long the library waits for an answer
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
  /** Whether a thread locks the others out while it reads and writes. */
  readonly mutex: boolean;
  /** Each begins within this time. */
  readonly think: Micros;
}

/** A process whose threads add one each, over one handle that they share. */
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

/** It waits for each answer, or has a handle for every call. */
export function tickingClient(name: string, server: string, ticker: Ticker): NodeSpec {
  const asking = ticker.waits ? [library(server)] : manyHandles(server);
  return defineNode(name, 'clients', [tick(ticker), ...asking]);
}

/** For calls that do not wait for each other. */
function manyHandles(server: string): readonly Part[] {
  const handle = { ...library(server), name: 'handle', instances: true };
  const pipeline = definePart({
    name: 'store',
    machine: pipeliningChart(),
    timers: {},
    durable: [],
  });
  return [pipeline, definePart(handle)];
}

/** It streams what it shows. A piece has at most `bufferSize` characters. */
export function playingClient(
  name: string,
  server: string,
  player: Player & { readonly bufferSize: number },
): NodeSpec {
  const machine = streamChart(player.bufferSize);
  const stream = definePart({ name: 'stream', machine, timers: {}, durable: [] });
  return storeClient(name, server, [play(player), stream]);
}

function library(server: string, timeout: Micros = TIMEOUT) {
  return definePart({
    name: 'store',
    machine: clientChart(server),
    timers: { timeout: { low: timeout, high: timeout } },
    durable: [],
  });
}
