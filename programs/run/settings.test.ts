import { expect, it } from 'vitest';
import { readSettings, toFlagName } from './settings.ts';

const read = (given: object) => readSettings(given, (name) => `--${toFlagName(name)}`);

it('has Maelstrom’s defaults', () => {
  expect(read({})).toMatchObject({
    value: {
      nodeCount: 5,
      concurrency: 5,
      timeLimit: 60,
      rate: 5,
      latency: 0,
      latencyDist: 'constant',
      nemesis: [],
      nemesisInterval: 10,
      recovery: 10,
      topology: 'grid',
      consistencyModels: ['strict-serializable'],
      availability: null,
    },
  });
});

it('reads flags and the library’s values alike', () => {
  const flags = { nodeCount: '3', concurrency: '2n', nemesis: 'kill, partition', rate: '0.5' };
  const values = { nodeCount: 3, concurrency: 6, nemesis: ['partition', 'kill'], rate: 0.5 };
  expect(read({ ...flags, availability: 'total' })).toEqual(read({ ...values, availability: 1 }));
  expect(read(flags)).toMatchObject({ value: values });
});

it('takes the names of nodes, unless their number is given', () => {
  const named = { nodeCount: 2, nodes: ['n1', 'b'], concurrency: 2 };
  expect(read({ nodes: 'n1, b' })).toMatchObject({ value: named });
  expect(read({ nodes: 'n1', nodeCount: 3 })).toMatchObject({ value: { nodeCount: 3, nodes: [] } });
});

it('takes a limit on writes that is never reached', () => {
  expect(read({ maxWritesPerKey: '10000000' }).ok).toBe(true);
});

it.each([
  [{ nodes: '3' }, 'For a number of nodes, use --node-count.'],
  [{ nodes: 'n1,c1' }, 'not “c1”'],
  [{ nodes: 'lin-kv' }, 'not “lin-kv”'],
  [{ nodes: 'n1,n1' }, 'different names'],
  [{ nodes: '' }, 'different names'],
  [{ nodeCount: '0' }, '--node-count should be a whole number from 1 to 100, not “0”.'],
  [{ rate: '' }, '--rate should be a number'],
  [{ latency: Number.NaN }, '--latency should be a number'],
  [{ concurrency: 'n' }, '--concurrency should be 1 to 1000 clients'],
  [{ nemesis: 'partitions' }, 'Did you mean partition'],
  [{ availability: '99' }, 'total, or a number from 0 to 1'],
  [{ rate: 10_000, timeLimit: 1000 }, '--rate times --time-limit should be at most'],
  [{ seed: 0xffffffff, testCount: 2 }, 'The last seed'],
])('rejects %j', (given, problem) => {
  expect(read(given)).toEqual({ ok: false, error: expect.stringContaining(problem) });
});
