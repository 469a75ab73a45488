/** Watcher rows: notifications compared with commits, and violated guarantees. */
import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../sim-core/base/json.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import { kvs } from '../../../../scenarios/kvs/protocol/index.ts';
import type { Op } from '../../../../scenarios/kvs/protocol/nodes/transaction.ts';
import type { Fact } from '../../../../sim-core/trace/event.ts';
import { buildTrace, type EventSpec } from '../../../timeline/testing/build-trace.ts';
import { kvsRun, type TimedCalls } from './testing/instance.ts';
import { computeWatchers, type WatcherRow } from './watchers.ts';

describe('in a real run', () => {
  const write = (value: string) => kvs.commit([kvs.put('job', value)]);

  it('a watch starts with the current value, and ends if the key is missing', () => {
    const A = { 10: write('a'), 20: write('b'), 30: write('c') };
    const B = { 5: watch('early'), 25: watch('late') };
    expect(listRows({ A, B }, 28)).toEqual([
      'B.1 over: ENOENT · 1 a over, 2 b over',
      'B.2 · 1 a before, 2 b told',
    ]);
    expect(listRows({ A, B })).toEqual([
      'B.1 over: ENOENT · 1 a over, 2 b over, 3 c over',
      'B.2 · 1 a before, 2 b told, 3 c told',
    ]);
  });

  it('a WATCH_UNIQ watcher is not notified of an unchanged value', () => {
    const A = { 10: write('a'), 20: write('a'), 30: write('b') };
    const B = { 15: watch('job', 'WATCH_UNIQ') };
    expect(listRows({ A, B })).toEqual(['B.1 · 1 a told, 2 a same, 3 b told']);
  });

  it('only a WATCH_FULL watcher sees a replaced parent directory', () => {
    const replace: Op = { key: 'dir', flags: [], dirent: { type: 'dir', data: {} } };
    const full: Op = {
      ...replace,
      dirent: { type: 'dir', data: { x: { type: 'val', data: '2' } } },
    };
    const A = {
      10: kvs.commit([kvs.put('dir.x', '1')]),
      20: kvs.commit([full]),
    };
    const B = { 15: kvs.watch('x', 'dir.x', []), 16: kvs.watch('all', 'dir.x', ['WATCH_FULL']) };
    expect(listRows({ A, B })).toEqual([
      'B.1 · 1 1 told, 2 2 not named',
      'B.2 · 1 1 told, 2 2 told',
    ]);
  });

  it('only the last write of a version is visible, but all appends are', () => {
    const A = { 10: write('a'), 20: write('b') };
    const C = { 20: write('c') };
    const B = { 15: watch('job') };
    expect(listRows({ A, B, C })).toEqual(['B.1 · 1 a told, 2 b merged, 2 c told']);
    const append = (piece: string) => kvs.commit([kvs.append('job', piece)]);
    const appends = { A: { 10: append('a'), 20: append('b') }, C: { 20: append('c') } };
    const pieces = { 15: watch('job', 'WATCH_APPEND') };
    expect(listRows({ ...appends, B: pieces })).toEqual(['B.1 · 1 a told, 2 ab told, 2 abc told']);
  });

  it('a watch that starts after the last change is notified of that change', () => {
    const other = kvs.commit([kvs.put('other', 'x')]);
    const A = { 10: write('a'), 20: other, 30: write('b') };
    expect(listRows({ A, B: { 25: watch('job') } })).toEqual(['B.1 · 1 a told, 3 b told']);
    const append = (piece: string) => kvs.commit([kvs.append('job', piece)]);
    const appends = { 10: append('a'), 15: append('b'), 20: other, 30: append('c') };
    const pieces = { 25: watch('job', 'WATCH_APPEND') };
    expect(listRows({ A: appends, B: pieces })).toEqual(['B.1 · 1 a told, 2 ab told, 4 abc told']);
  });

  it('a watch ends when its rank crashes', () => {
    const clients = { A: [0, { 10: write('a') }], B: [0, { 15: watch('job') }] } as const;
    const script = [at(ms(20), crash('rank0'))];
    const run = kvsRun({ size: 1, clients, script });
    expect(computeWatchers(run.trace, run.by(19)).map(formatRow)).toEqual(['B.1 · 1 a told']);
    expect(computeWatchers(run.trace, run.by()).map(formatRow)).toEqual(['B.1 over · 1 a told']);
  });

  it('a watcher is behind until it is notified', () => {
    const A = { 10: write('a'), 20: write('b') };
    const run = kvsRun({ size: 2, clients: { A: [0, A], B: [1, { 15: watch('job') }] } });
    const committed = run.trace.lastBefore(ms(21));
    expect(computeWatchers(run.trace, committed).map(formatRow)).toEqual([
      'B.1, 1 behind · 1 a told, 2 b not yet',
    ]);
  });

  function watch(future: string, ...flags: Parameters<typeof kvs.watch>[2]) {
    return kvs.watch(future, 'job', flags);
  }

  function listRows(
    clients: Readonly<Record<string, TimedCalls>>,
    time?: number,
  ): readonly string[] {
    const onRank0 = Object.entries(clients).map(([name, calls]) => [name, [0, calls]] as const);
    const run = kvsRun({ size: 1, clients: Object.fromEntries(onRank0) });
    return computeWatchers(run.trace, run.by(time)).map(formatRow);
  }
});

/** Flux's watches never violate these guarantees, so the traces are scripted. */
describe('a watch that violates a guarantee', () => {
  const STORE = [commit(1, 'a'), commit(2, 'b'), commit(3, 'c'), commit(4, 'd')];

  it.each([
    ['nothing', [1, 2, 3], '1 a told, 2 b told, 3 c told, 4 d not yet', []],
    ['reliable', [1, 3], '1 a told, 2 b left out, 3 c told, 4 d not yet', ['reliable']],
    ['unique', [1, 2, 2], '1 a told, 2 b told twice, 3 c not yet, 4 d not yet', ['unique']],
    ['ordered', [1, 3, 2], '1 a told, 2 b told late, 3 c told, 4 d not yet', ['ordered']],
  ])('%s', (_, versions, marks, broken) => {
    const trace = buildTrace(['S'], [...STORE, OPENED, ...notifications(versions)]);
    const [row] = computeWatchers(trace, trace.length - 1);
    expect(row && formatRow(row).split(' · ').slice(1)).toEqual([marks, ...broken]);
  });

  const OPENED: EventSpec = {
    ms: 1,
    kind: 'open',
    node: 'S',
    peerPart: 'watcher#1',
    type: 'watcher',
    data: { key: 'job', flags: ['WATCH'], msg: { route: ['B'], matchtag: 1 } },
  };

  function notifications([first = 0, ...others]: readonly number[]): readonly EventSpec[] {
    const watches = { watcher: 'B.1', store: 'primary', keys: { key: 'job' }, after: first };
    return [
      factEvent({ fact: 'watches', ...watches }),
      ...[first, ...others].map((version, place) => {
        const value = 'abcd'[version - 1] ?? '';
        const response = place + 1;
        return factEvent({
          fact: 'observed',
          watcher: 'B.1',
          key: 'job',
          version,
          value,
          response,
        });
      }),
    ];
  }

  function commit(version: number, value: string): EventSpec {
    return factEvent({ fact: 'committed', store: 'primary', key: 'job', version, value });
  }

  function factEvent({ fact: type, ...data }: Fact): EventSpec {
    return { ms: 1, kind: 'fact', node: 'S', part: 'watcher#1', type, data: data as Json };
  }
});

/**
 * Formats a row as "B.1, 1 behind · 1 a told, 2 b not yet", followed by any violated guarantees.
 */
function formatRow({ name, behind, isOver, error, marks, broken }: WatcherRow): string {
  const end = isOver ? ` over${error && `: ${error}`}` : '';
  const versions = marks.map(
    ({ version, value, outcome }) => `${version} ${String(value)} ${outcome}`,
  );
  return [
    `${name}${behind > 0 ? `, ${behind} behind` : ''}${end}`,
    versions.join(', '),
    ...broken.map(({ guarantee }) => guarantee),
  ].join(' · ');
}
