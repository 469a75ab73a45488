/** Tests which concurrent calls wait for each other while the daemon's disk is slow. */
import { describe, expect, it } from 'vitest';
import type { Micros } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { voice } from '../../../sim-core/kernel/testing/voice.ts';
import { runTiny } from '../../../sim-core/testing/tiny.ts';
import { hashToId } from '../../shared/circle.ts';
import { hiveNode, storeServer, type StorageOptions } from './index.ts';
import type { Migrate, RemoveAllFrom } from './nodes/hive-messages.ts';
import type { StoreRequest } from './nodes/messages.ts';

const DISK = { low: 44, high: 44 };

type Request = StoreRequest | RemoveAllFrom | Migrate;

/** Creates a client that sends each request at its given time. */
const calls = (...requests: readonly (readonly [at: Micros, request: Request])[]) =>
  voice(
    'U',
    requests.map(([moment, { type, ...fields }], n) => {
      return { at: moment, to: 'server/store', type, fields: { ...fields, request: `U#${n}` } };
    }),
  );

const putCar = { type: 'put', alias: 'car', content: 'roadster' } as const;
const getCar = { type: 'get', alias: 'car' } as const;
const getBike = { type: 'get', alias: 'bike' } as const;

describe('while car is being written to disk', () => {
  it('a get of bike returns immediately, and a get of car waits for the disk', () => {
    expect(runServer({}, [1, putCar], [2, getBike], [3, getCar], [4, getCar])).toEqual([
      '2 U#1 tandem',
      '45 U#0 ok',
      '45 U#2 roadster',
      '45 U#3 roadster',
    ]);
  });

  it('other entries are written concurrently', () => {
    const van = { type: 'put', alias: 'van', content: 'transit' } as const;
    const bike = { type: 'update', alias: 'bike', content: 'tricycle' } as const;
    const all = [
      [1, putCar],
      [2, van],
      [3, bike],
      [4, getBike],
    ] as const;
    expect(runServer({ disk: 'sync' }, ...all)).toEqual([
      '45 U#0 ok',
      '46 U#1 ok',
      '47 U#2 ok',
      '47 U#3 tricycle',
    ]);
  });

  it('even calls for car do not wait if the write cache is on', () => {
    const again = { type: 'update', alias: 'car', content: 'sedan' } as const;
    expect(runServer({ disk: 'write cache' }, [1, putCar], [2, getCar], [3, again])).toEqual([
      '1 U#0 ok',
      '2 U#1 roadster',
      '3 U#2 ok',
    ]);
  });

  it('a hive node behaves the same', () => {
    const { events } = runHive([1, putCar], [2, getBike], [3, getCar]);
    expect(listReplies(events)).toEqual(['2 U#1 tandem', '45 U#0 ok', '45 U#2 roadster']);
  });
});

describe('a call for all entries of a node', () => {
  const removeAll = { type: 'remove_all', done: [] } as const;

  it('blocks every get until it is on disk', () => {
    const { events } = runHive([1, removeAll], [2, getBike]);
    expect(listReplies(events)).toEqual(['45 U#0 ok', '45 U#1 alias_not_found']);
  });

  it('waits for every pending disk write', () => {
    const { events } = runHive([1, putCar], [2, removeAll]);
    expect(listReplies(events)).toEqual(['45 U#0 ok', '89 U#1 ok']);
  });

  it('migrates no entry before it is on the local disk', () => {
    const range = { after: hashToId('car') - 1, upto: hashToId('car') };
    const migrate = { type: 'migrate', range, known: {}, joined: false } as const;
    const { events } = runHive([1, putCar], [2, migrate]);
    const given = events.find(({ kind, type }) => kind === 'send' && type === 'migrant');
    expect(given).toMatchObject({ at: 45, data: { alias: 'car', content: 'roadster' } });
  });
});

describe('after a power failure', () => {
  const van = { type: 'put', alias: 'van', content: 'transit' } as const;

  /** `car` is written at 1 µs and `van` at 20 µs. They reach the disk at 45 and 64 µs. */
  it.each([
    [44, []],
    [50, ['car']],
    [70, ['car', 'van']],
  ])('at %i µs the disk has the acknowledged writes: %j', (moment, left) => {
    const { states } = runTiny({
      nodes: [storeServer('server', {}), calls([1, putCar], [20, van])],
      disks: DISK,
      script: [at(moment, { type: 'crash', node: 'server' }), at(90, RESTART)],
    });
    const last = states.filter(({ node }) => node === 'server').at(-1)?.text ?? '';
    const { parts } = JSON.parse(last) as NodeState;
    expect(Object.keys(parts.store.context.entries)).toEqual(left);
  });
});

const RESTART = { type: 'restart', node: 'server' } as const;

type NodeState = { parts: { store: { context: { entries: Record<string, unknown> } } } };

/** Runs a hive of one node that holds a bike. */
function runHive(...requests: Parameters<typeof calls>) {
  const founders = ['server'];
  const hive = { founders, ids: { server: hashToId('car') }, contents: { bike: 'tandem' } };
  return runTiny({ nodes: [hiveNode('server', hive), calls(...requests)], disks: DISK, ends: 500 });
}

function runServer(storage: StorageOptions, ...requests: Parameters<typeof calls>): string[] {
  const nodes = [storeServer('server', { bike: 'tandem' }, storage), calls(...requests)];
  return listReplies(runTiny({ nodes, disks: DISK }).events);
}

function listReplies(events: ReturnType<typeof runTiny>['events']): string[] {
  return events
    .filter(({ kind, type, node }) => kind === 'send' && type === 'reply' && node === 'server')
    .map(({ at: moment, request, data }) => {
      const { error, content } = data as { error: string | null; content: string | null };
      return `${moment} ${request} ${error ?? content ?? 'ok'}`;
    });
}
