/**
 * A service that moves between hosts and publishes its address, and a client that follows it. The
 * variants differ in whether host and port share a key, and whether values are replaced or
 * appended.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { connectedProgram, type HandleResult, type Response } from '../flux/index.ts';
import { asks, waits } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';
import type { Op } from '../nodes/transaction.ts';

export interface KeyLayout {
  /** True if host and port share one key. Otherwise they are in different directories. */
  readonly grouped: boolean;
  /** True if values are appended instead of replaced. */
  readonly appends: boolean;
}

interface HostAndPort {
  readonly host: string;
  readonly port: string;
}

/** The initial address, followed by the addresses that the service moves to. */
const ADDRESSES: readonly HostAndPort[] = [
  { host: 'n1', port: '7001' },
  { host: 'n2', port: '7002' },
  { host: 'n3', port: '7003' },
  { host: 'n4', port: '7004' },
];

export const SERVICE = 'db';

/** Returns the values to write for an address, by key. */
function toEntries(
  { host, port }: HostAndPort,
  { grouped }: KeyLayout,
): Readonly<Record<string, string>> {
  return grouped ? { 'places.db': `${host}:${port}` } : { 'hosts.db': host, 'ports.db': port };
}

export function listKeys(layout: KeyLayout): readonly string[] {
  return Object.keys(toEntries({ host: '', port: '' }, layout));
}

/** The address before the first move. */
export const FIRST_ADDRESS = 'n1:7001';

export function getInitialContents(layout: KeyLayout): Readonly<Record<string, string>> {
  const [first = { host: '', port: '' }] = ADDRESSES;
  const written = Object.entries(toEntries(first, layout));
  return Object.fromEntries(written.map(([key, value]) => [key, formatValue(value, layout)]));
}

function formatValue(value: string, { appends }: KeyLayout): string {
  return appends ? `${value}\n` : value;
}

// The service.

type Moves = { readonly moves: number };

/** @param gap maximum delay before each move */
export function mover(layout: KeyLayout, gap: Micros): Part {
  const next = ({ moves }: Moves) => ADDRESSES[moves + 1] ?? { host: '', port: '' };
  const write = ([key, value]: readonly [string, string]): Op =>
    layout.appends ? kvs.append(key, formatValue(value, layout)) : kvs.put(key, value);
  const moved = {
    states: (memory: Moves) => [
      ...Object.entries(toEntries(next(memory), layout)).map(([about, value]) =>
        believes(about, value),
      ),
      believes(SERVICE, `${next(memory).host}:${next(memory).port}`),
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
        (memory) => kvs.commit(Object.entries(toEntries(next(memory), layout)).map(write)),
        { ...moved, if: ({ moves }) => moves === ADDRESSES.length - 2, go: 'settled' },
        { ...moved, go: 'staying' },
      ),
      settled: {},
    },
  });
}

function believes(about: string, value: string): Fact {
  return { fact: 'believes', about, value };
}

// The client.

/** Last value received, by key. */
type LastValues = { readonly [point: string]: string };
type FutureResponse = Response & { readonly future: string };

export interface Follower {
  /** Maximum delay before the client starts watching. */
  readonly late: Micros;
  /** Maximum delay between a notification and the connection attempt. */
  readonly react: Micros;
}

export function follower(layout: KeyLayout, { late, react }: Follower): Part {
  const names = listKeys(layout);
  const flags = layout.appends ? (['WATCH_APPEND'] as const) : [];
  const onUpdate = {
    states: (_known: LastValues, response: FutureResponse) =>
      believes(response.future, getLastLine(response)),
    learns: (_known: LastValues, response: FutureResponse) => ({
      [response.future]: getLastLine(response),
    }),
  };
  return connectedProgram<LastValues, FutureResponse>({
    memory: {},
    begins: 'away',
    opens: 'opening',
    timers: { late: { low: 0, high: late }, react: { low: 0, high: react } },
    states: {
      away: waits('late', 'opening'),
      opening: {
        asks: names.map((key) => () => kvs.watch(key, key, flags)),
        on: { response: [{ ...onUpdate, if: isLast(names), go: 'reacting' }, onUpdate] },
      },
      idle: { on: { response: { ...onUpdate, go: 'reacting' } } },
      reacting: {
        waits: {
          react: {
            states: (values) => believes(SERVICE, names.map((key) => values[key]).join(':')),
            go: 'idle',
          },
        },
        on: { response: onUpdate },
      },
    },
  });
}

/** Returns a guard that is true if this response gives the client a value for every key. */
function isLast(names: readonly string[]) {
  return (values: LastValues, { future }: FutureResponse): boolean =>
    names.every((name) => name === future || Object.hasOwn(values, name));
}

/** Returns the last line of a response. The first response may contain several. */
function getLastLine(response: FutureResponse): string {
  return kvs.getText(response).split('\n').at(-1) ?? '';
}
