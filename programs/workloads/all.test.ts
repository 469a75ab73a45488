import { describe, expect, it } from 'vitest';
import type { Fields } from '../../sim-core/base/text/fields.ts';
import { createDraw } from './draw.ts';
import { WORKLOADS } from './all.ts';
import { createReadStore } from './set-reads.ts';
import { CLUSTERS, createDatabase, separate } from './testing/clusters.ts';
import { createWorkload, drawRequests, drive, type Cluster } from './testing/drive.ts';
import { buildTopology } from './topology.ts';

function check(name: string, cluster: Cluster, requests?: readonly Fields[], models?: string[]) {
  const workload = createWorkload(name, models && { consistencyModels: models });
  const result = workload.check(drive(workload, cluster, requests));
  expect(result.verdicts[0]?.claim).toBe(workload.claim);
  return { ...result, outcome: result.verdicts[0]?.outcome };
}

describe.each(Object.entries(CLUSTERS))('%s', (name, create) => {
  it('accepts nodes that share their state, and rejects nodes that do not', () => {
    expect(check(name, create())).toMatchObject({ outcome: 'holds', warnings: [] });
    expect(check(name, separate(create)).outcome).toBe('violated');
  });

  it('accepts any part of the requests, with timeouts, errors and a run that ends early', () => {
    const workload = createWorkload(name);
    const draw = createDraw(1, name);
    for (let seed = 0; seed < 12; seed++) {
      const cluster = create();
      const unreliable: Cluster = (request, server) => {
        const luck = draw(10);
        const reply = luck < 2 ? 11 * luck : cluster(request, server);
        return luck === 2 ? 0 : reply;
      };
      const requests = drawRequests(workload, 6 * seed, seed).filter(() => draw(2) === 0);
      const history = drive(workload, unreliable, requests);
      for (const part of [history, history.slice(0, draw(history.length + 1))])
        expect(workload.check(part).verdicts[0]?.outcome).toMatch(/holds|unknown/);
    }
  });
});

it('gives a verdict on an empty history', () => {
  for (const name of WORKLOADS.keys())
    expect(createWorkload(name).check([]).verdicts[0]?.outcome).toMatch(/holds|unknown/);
});

it('names the nodes of a stale read and of the write that it missed', () => {
  const requests = [
    { type: 'write', key: 0, value: 1 },
    { type: 'read', key: 0 },
  ];
  const { sentence } = check('lin-kv', separate(CLUSTERS['lin-kv']), requests);
  expect(sentence).toMatch(/ c1 called n0, and c2 called n1\.$/);
});

it('rejects an echo of the whole body', () => {
  expect(check('echo', (request) => request).outcome).toBe('holds');
  expect(check('echo', (request) => ({ echo: request })).outcome).toBe('violated');
});

it.each([
  ['echo', {}, '"echo" is missing'],
  ['broadcast', { messages: {} }, '"messages" should be a list'],
  ['g-counter', { value: 0.5 }, '"value" should be an integer'],
  ['kafka', { offset: 0, offsets: null, msgs: { 9: [1] } }, '"msgs" should be a map from keys'],
  ['txn-rw-register', { txn: [] }, 'one step for each step of the request'],
])('says what is wrong with a reply in %s', (name, reply, message) => {
  expect(() => check(name, () => reply)).toThrow(message);
});

describe('final reads', () => {
  const requests = [{ type: 'broadcast', message: 43 }];

  it.each(['n0', 'n1'])('names %s if only that node lacks a value', (node) => {
    const cluster: Cluster = (_, server) => ({ messages: server === node ? [] : [43] });
    const { sentence, findings } = check('broadcast', cluster, requests);
    expect(sentence).toBe(
      `c1's broadcast of 43 was acknowledged, but ${node} still lacks it at the end.`,
    );
    expect(findings.map(({ lost }) => lost)).toEqual([43]);
  });

  it('reports an unacknowledged value that was read, and is then lost', () => {
    let reads = 0;
    const cluster: Cluster = ({ type }) =>
      type === 'read' ? { messages: reads++ === 1 ? [] : [43] } : 0;
    expect(check('broadcast', cluster, [...requests, { type: 'read' }]).sentence).toBe(
      'c2 read 43 from n1, but n0 still lacks it at the end.',
    );
  });

  it('waits if only the first of two concurrent final reads has an unacknowledged value', () => {
    const workload = createWorkload('broadcast');
    const cluster: Cluster = ({ type }, server) =>
      type === 'read' ? { messages: server === 'n0' ? [43] : [] } : 0;
    const [add, first, second] = drive(workload, cluster, requests);
    const checked = workload.check([add, { ...first, ended: 6 }, second]);
    expect(checked).toMatchObject({ mayRecover: true, verdicts: [{ outcome: 'unknown' }] });
  });

  it('has no verdict if one node does not answer', () => {
    const cluster: Cluster = (_, server) => (server === 'n1' ? 0 : { messages: [43] });
    const { outcome, sentence } = check('broadcast', cluster, requests);
    expect([outcome, sentence]).toEqual(['unknown', expect.stringContaining('final read of n1')]);
  });

  it('names the node whose counter is wrong', () => {
    const cluster: Cluster = (_, server) => ({ value: server === 'n0' ? 2 : 0 });
    expect(check('g-counter', cluster, [{ type: 'add', delta: 2 }]).sentence).toBe(
      'The final read of n1 returned 0, but the total of the adds is 2.',
    );
  });
});

it('rebuilds every read of a set whose values come and go', () => {
  const store = createReadStore();
  const draw = createDraw(1, 'reads');
  const reads = Array.from({ length: 40 }, () => [1, '1', [1], null, 2].filter(() => draw(3) > 0));
  const stored = reads.map((read) => store([...read, ...read]));
  expect(stored.map((rebuild) => rebuild().length)).toEqual(reads.map(({ length }) => length));
  expect(stored.map((rebuild) => new Set(rebuild()))).toEqual(reads.map((read) => new Set(read)));
});

it.each([
  ['grid', '31 420 1 04 13'],
  ['line', '1 02 13 24 3'],
  ['total', '1234 0234 0134 0124 0123'],
  ['tree', '12 034 0 1 1'],
  ['tree3', '123 04 0 0 1'],
] as const)('lists the neighbours in a %s', (shape, expected) => {
  const neighbours = Object.values(buildTopology(shape, ['0', '1', '2', '3', '4']));
  expect(neighbours.join(' ').replaceAll(',', '')).toBe(expected);
});

it('checks a read of an absent key in lin-kv', () => {
  const requests = [
    { type: 'write', key: 0, value: 1 },
    { type: 'read', key: 0 },
  ];
  const { outcome, verdicts } = check(
    'lin-kv',
    ({ type }) => (type === 'read' ? 20 : {}),
    requests,
  );
  expect([outcome, verdicts[0]?.title]).toEqual(['violated', 'Key 0 is not linearizable']);
});

describe('transactions', () => {
  it('accepts separate databases at read committed, unless a stronger model is named too', () => {
    const run = (...models: string[]) =>
      check('txn-rw-register', separate(createDatabase), undefined, models).outcome;
    expect(run('read-committed')).toBe('holds');
    expect(run('read-committed', 'strong-serializable')).toBe('violated');
  });

  it('explains each edge of a short cycle, and names the nodes', () => {
    const requests = [{ txn: [['w', 1, 1]] }, { txn: [['r', 1, null]] }];
    expect(check('txn-rw-register', separate(createDatabase), requests).sentence).toMatch(
      /T2 must precede T1, because T2 read key 1 = nil.* c2 sent T2 to n1/,
    );
  });

  it('suggests a model', () => {
    expect(() => check('txn-rw-register', createDatabase(), [], ['serialisable'])).toThrow(
      'mean serializable',
    );
  });

  it('keeps to the limits on keys and steps, and writes no value twice', () => {
    const limits = { keyCount: 1, maxTxnLength: 2, maxWritesPerKey: 2 };
    const steps = drawRequests(createWorkload('txn-list-append', limits), 12).map(({ txn }) => txn);
    const writes = JSON.stringify(steps).match(/(?<="append",)\d+,\d+/g);
    expect(writes?.slice(0, 4)).toEqual(['0,1', '0,2', '1,1', '1,2']);
    expect(new Set(steps.map((txn) => Array.isArray(txn) && txn.length))).toEqual(new Set([1, 2]));
  });
});
