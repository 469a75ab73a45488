/**
 * A service that moves between hosts and publishes its address, and a client that follows it. The
 * variants differ in whether host and port share a key, and whether values are replaced or
 * appended.
 */
import type { Micros } from '../../../base/time.ts';
import type { Fact } from '../../../kernel/facts.ts';
import type { Part } from '../../../kernel/part.ts';
import { connectedProgram, type HandleResult, type Response } from '../../flux/index.ts';
import { asks, waits } from '../../program/index.ts';
import * as kvs from '../calls.ts';
import type { Op } from '../transaction.ts';

export interface Points {
  /** True if host and port share one key. Otherwise they are in different directories. */
  readonly grouped: boolean;
  /** True if values are appended instead of replaced. */
  readonly appends: boolean;
}

interface Place {
  readonly host: string;
  readonly port: string;
}

/** The initial address, followed by the addresses that the service moves to. */
const PLACES: readonly Place[] = [
  { host: 'n1', port: '7001' },
  { host: 'n2', port: '7002' },
  { host: 'n3', port: '7003' },
  { host: 'n4', port: '7004' },
];

export const SERVICE = 'db';

/** Returns the values to write for an address, by key. */
function pointsOf({ host, port }: Place, { grouped }: Points): Readonly<Record<string, string>> {
  return grouped ? { 'places.db': `${host}:${port}` } : { 'hosts.db': host, 'ports.db': port };
}

export function pointNames(points: Points): readonly string[] {
  return Object.keys(pointsOf({ host: '', port: '' }, points));
}

/** The address before the first move. */
export const FIRST_PLACE = 'n1:7001';

export function contentsAtFirst(points: Points): Readonly<Record<string, string>> {
  const [first = { host: '', port: '' }] = PLACES;
  const written = Object.entries(pointsOf(first, points));
  return Object.fromEntries(written.map(([key, value]) => [key, lineOf(value, points)]));
}

function lineOf(value: string, { appends }: Points): string {
  return appends ? `${value}\n` : value;
}

// The service.

type Moves = { readonly moves: number };

/** @param gap maximum delay before each move */
export function mover(points: Points, gap: Micros): Part {
  const next = ({ moves }: Moves) => PLACES[moves + 1] ?? { host: '', port: '' };
  const write = ([key, value]: readonly [string, string]): Op =>
    points.appends ? kvs.append(key, lineOf(value, points)) : kvs.put(key, value);
  const moved = {
    states: (memory: Moves) => [
      ...Object.entries(pointsOf(next(memory), points)).map(([about, value]) => is(about, value)),
      is(SERVICE, `${next(memory).host}:${next(memory).port}`),
    ],
    learns: ({ moves }: Moves) => ({ moves: moves + 1 }),
  };
  return connectedProgram<Moves, HandleResult>({
    memory: { moves: 0 },
    begins: 'staying',
    timers: { gap: { low: 0, high: gap } },
    states: {
      staying: waits('gap', 'moving'),
      // Uses one commit, so that no version has the new host without the new port.
      moving: asks(
        (memory) => kvs.commit(Object.entries(pointsOf(next(memory), points)).map(write)),
        { ...moved, if: ({ moves }) => moves === PLACES.length - 2, go: 'settled' },
        { ...moved, go: 'staying' },
      ),
      settled: {},
    },
  });
}

function is(about: string, value: string): Fact {
  return { fact: 'believes', about, value };
}

// The client.

/** Last value received, by key. */
type Known = { readonly [point: string]: string };
type Told = Response & { readonly future: string };

export interface Follower {
  /** Maximum delay before the client starts watching. */
  readonly late: Micros;
  /** Maximum delay between a notification and the connection attempt. */
  readonly react: Micros;
}

export function follower(points: Points, { late, react }: Follower): Part {
  const names = pointNames(points);
  const flags = points.appends ? (['WATCH_APPEND'] as const) : [];
  const hears = {
    states: (_known: Known, told: Told) => is(told.future, lineIn(told)),
    learns: (_known: Known, told: Told) => ({ [told.future]: lineIn(told) }),
  };
  return connectedProgram<Known, Told>({
    memory: {},
    begins: 'away',
    opens: 'opening',
    timers: { late: { low: 0, high: late }, react: { low: 0, high: react } },
    states: {
      away: waits('late', 'opening'),
      opening: {
        asks: names.map((key) => () => kvs.watch(key, key, flags)),
        on: { response: [{ ...hears, if: isLast(names), go: 'reacting' }, hears] },
      },
      idle: { on: { response: { ...hears, go: 'reacting' } } },
      reacting: {
        waits: {
          react: {
            states: (known) => is(SERVICE, names.map((key) => known[key]).join(':')),
            go: 'idle',
          },
        },
        on: { response: hears },
      },
    },
  });
}

/** Returns a guard that is true if this response gives the client a value for every key. */
function isLast(names: readonly string[]) {
  return (known: Known, { future }: Told): boolean =>
    names.every((name) => name === future || Object.hasOwn(known, name));
}

/** Returns the last line of a response. The first response may contain several. */
function lineIn(told: Told): string {
  return kvs.textIn(told).split('\n').at(-1) ?? '';
}
