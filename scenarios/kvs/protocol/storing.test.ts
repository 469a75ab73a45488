import { expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { timedProgram } from '../../../sim-core/testing/timed.ts';
import { runTiny } from '../../../sim-core/testing/tiny.ts';
import { fluxClient, fluxInstance, invoke } from './flux/index.ts';
import * as kvs from './nodes/calls.ts';
import { kvsModules } from './index.ts';

it('serves lookups immediately from the old root while storing a transaction', () => {
  const options = { contents: { k: 'old' }, busy: { low: ms(100), high: ms(100) } };
  const lookups = [20, 60, 120].map((at) => ({ at: ms(at), call: kvs.lookup('k') }));
  const { events } = runTiny({
    nodes: [
      ...fluxInstance({ size: 1, modules: (rank) => kvsModules(rank, options) }),
      fluxClient('A', {
        rank: 0,
        program: timedProgram([{ at: 0, call: kvs.commit([kvs.put('k', 'new')]) }]),
      }),
      fluxClient('B', { rank: 0, program: timedProgram(lookups) }),
    ],
    network: { links: 'ordered', rules: [] },
  });
  const ends = events.filter(({ kind }) => kind === 'end');
  const results = ends.map(({ at, node, data }) => [at, node, (data as { value: unknown }).value]);
  expect(results.filter(([, node]) => node === 'B')).toEqual([
    [ms(20), 'B', 'old'],
    [ms(60), 'B', 'old'],
    [ms(120), 'B', 'new'],
  ]);
  expect(results.find(([, node]) => node === 'A')?.[0]).toBe(ms(100));
});

it('drops a transaction whose namespace is removed, even if it is recreated', () => {
  const options = { busy: { low: ms(100), high: ms(100) }, namespaces: ['x'] };
  const administer = (operation: string) =>
    invoke({
      topic: `kvs.namespace-${operation}`,
      payload: { namespace: 'x' },
      operation,
      key: 'x',
    });
  const commitInX = (key: string) =>
    invoke({
      topic: 'kvs.commit',
      payload: { namespace: 'x', ops: [kvs.put(key, '1')], flags: [] },
      operation: 'commit',
      key,
      args: { key },
    });
  const { events } = runTiny({
    nodes: [
      ...fluxInstance({ size: 1, modules: (rank) => kvsModules(rank, options) }),
      fluxClient('admin', {
        rank: 0,
        program: timedProgram([
          { at: 0, call: administer('create') },
          { at: ms(30), call: administer('remove') },
          { at: ms(40), call: administer('create') },
        ]),
      }),
      fluxClient('A', {
        rank: 0,
        program: timedProgram([{ at: ms(10), call: commitInX('a') }]),
      }),
      fluxClient('B', {
        rank: 0,
        program: timedProgram([{ at: ms(50), call: commitInX('b') }]),
      }),
    ],
    network: { links: 'ordered', rules: [] },
  });
  const ends = events.filter(({ kind, type }) => kind === 'end' && type === 'commit');
  expect(ends.map(({ at, node, why }) => [at, node, why])).toEqual([
    [ms(30), 'A', 'fail'],
    // B's commit waits until A's dropped commit has finished storing, and is then stored itself.
    [ms(210), 'B', 'ok'],
  ]);
  const committed = events.filter(({ kind, type }) => kind === 'fact' && type === 'committed');
  expect(committed.map(({ data }) => (data as { key: string }).key)).toEqual(['b']);
});
