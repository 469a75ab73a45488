/** Tests the hive client library: lookups, retries, batches and `remove_all`. */
import { describe, expect, it } from 'vitest';
import { ms, seconds, type Micros } from '../../../sim-core/base/time.ts';
import type { TraceEvent } from '../../../sim-core/kernel/events/event.ts';
import { at, type ScriptedFault } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, isolate, pause, resume } from '../../../sim-core/network/faults.ts';
import { runTiny } from '../../../sim-core/testing/tiny.ts';
import { hiveClient, hiveNode, type HiveClientOptions, type HiveOptions } from './nodes/hive.ts';
import type { StoreRequest } from './nodes/messages.ts';
import { scriptedCalls, type ScriptedCall } from './programs/scripted-calls.ts';

/** `car` is on N1, `bus` on N2, `bike` on N3. */
const IDS = { N1: 10_000, N2: 30_000, N3: 40_000, N4: 35_000 };
const CONTENTS = { bus: 'red', bike: 'blue', car: 'roadster' };

interface Case {
  readonly errands: readonly ScriptedCall['request'][];
  readonly client?: Partial<HiveClientOptions>;
  readonly hive?: Partial<HiveOptions>;
  readonly script?: readonly ScriptedFault[];
  /** Time at which N4 starts to join. The default is after the end of the run. */
  readonly joins?: Micros;
}

/** Runs client A against a hive of three nodes and returns the events. */
function run({
  errands: list,
  client,
  hive,
  script = [],
  joins = seconds(9),
}: Case): readonly TraceEvent[] {
  const founders = ['N1', 'N2', 'N3'];
  const options = { founders, ids: IDS, contents: CONTENTS, ...hive };
  const program = scriptedCalls(list.map((request) => ({ after: { low: 0, high: 0 }, request })));
  const latency = { shape: 'fixed', micros: ms(1) } as const;
  return runTiny({
    nodes: [
      ...founders.map((name) => hiveNode(name, options)),
      hiveNode('N4', options, { contact: 'N1', joins: { low: joins, high: joins } }),
      hiveClient('A', program, { nodes: founders, timeout: ms(50), ...client }),
    ],
    network: { links: 'ordered', rules: [{ type: 'latency', latency }] },
    script,
    ends: ms(400),
  }).events;
}

/** Lists A's messages as time, type and recipient: "2.0 get N1". */
function sent(events: readonly TraceEvent[]): string[] {
  return events
    .filter(({ kind, node }) => kind === 'send' && node === 'A')
    .map(({ at, type, peer }) => `${(at / 1000).toFixed(1)} ${type} ${peer}`);
}

/** Lists A's results as time, operation and outcome: "4.0 get fail timeout". */
function ended(events: readonly TraceEvent[]): string[] {
  return events
    .filter(({ kind }) => kind === 'end')
    .map(({ at, type, why, data }) => {
      const { error = '' } = data as { readonly error?: string };
      return `${(at / 1000).toFixed(1)} ${type} ${why} ${error}`.trim();
    });
}

const get = (alias: string): StoreRequest => ({ type: 'get', alias });
const update = (alias: string, content: string): StoreRequest => ({
  type: 'update',
  alias,
  content,
});
const put = (alias: string, content: string): StoreRequest => ({ type: 'put', alias, content });

describe('a call', () => {
  it('goes to the entry’s owner, which is looked up each time', () => {
    const events = run({ errands: [get('bus'), get('car')] });
    expect(sent(events)).toEqual([
      '0.0 find_successor N1',
      '2.0 get N2',
      '4.0 find_successor N1',
      '6.0 get N1',
    ]);
  });

  it('reads from the replicas in turn and writes to the owner', () => {
    const events = run({
      errands: [get('bus'), get('bus'), update('bus', 'green'), get('bus')],
      client: { replicas: 2 },
      hive: { replication: 2, readsReplicas: 'once restabilised' },
    });
    const calls = sent(events).filter((words) => !words.includes('find_successor'));
    expect(calls.map((words) => words.slice(words.indexOf(' ') + 1))).toEqual([
      'get N3',
      'get N2',
      'update N2',
      'get N2',
    ]);
  });

  it('goes to the owner after a replica rejects it', () => {
    const events = run({
      errands: [get('bus')],
      client: { replicas: 2 },
      hive: { replication: 2, readsReplicas: 'never' },
    });
    expect(sent(events)).toEqual([
      '0.0 find_successor N1',
      '2.0 get N3',
      '4.0 find_successor N2',
      '6.0 get N2',
    ]);
  });
});

describe('a joining node', () => {
  it('rejects the lookup, and the client asks another node', () => {
    const events = run({ errands: [get('car')], client: { nodes: ['N4', 'N1'] }, joins: 0 });
    expect(sent(events)).toEqual(['0.0 find_successor N4', '2.0 find_successor N1', '4.0 get N1']);
    expect(ended(events)).toEqual(['6.0 get ok']);
  });
});

describe('a node that does not reply', () => {
  it('gets no second lookup, and the call fails after three lookups', () => {
    const isolated = [at(0, isolate('A'))];
    const events = run({ errands: [get('car')], script: isolated });
    expect(sent(events)).toEqual([
      '0.0 find_successor N1',
      '50.0 find_successor N2',
      '100.0 find_successor N3',
    ]);
    expect(ended(events)).toEqual(['150.0 get fail timeout']);
  });

  it('is ignored if it replies after another node was asked', () => {
    const events = run({
      errands: [get('car')],
      script: [at(500, pause('N1')), at(50_500, resume('N1'))],
    });
    expect(sent(events)).toEqual([
      '0.0 find_successor N1',
      '50.0 find_successor N2',
      '53.0 get N1',
    ]);
  });

  it('leaves the outcome unknown, and the request is not sent again', () => {
    const events = run({ errands: [update('bus', 'green')], script: [at(ms(1), crash('N2'))] });
    expect(sent(events)).toEqual(['0.0 find_successor N1', '2.0 update N2']);
    expect(ended(events)).toEqual(['52.0 update info timeout']);
  });

  it('makes the client wait before it retries, if it has a backoff', () => {
    const backoff = { low: ms(7), high: ms(7) };
    const script = [at(0, isolate('A'))];
    const events = run({ errands: [get('car')], client: { backoff, attempts: 2 }, script });
    expect(sent(events)).toEqual(['0.0 find_successor N1', '57.0 find_successor N2']);
    expect(ended(events)).toEqual(['107.0 get fail timeout']);
  });
});

describe('run_batch', () => {
  const batch = (...operations: readonly StoreRequest[]) =>
    ({ type: 'run_batch', operations }) as const;

  it('runs the operations in order and has a result for each', () => {
    const operations = [put('bus', 'green'), get(''), get('car'), get('van'), get('')];
    const events = run({ errands: [batch(...operations)] });
    expect(sent(events)).toEqual([
      '0.0 find_successor N1',
      '2.0 put N2',
      '4.0 find_successor N1',
      '6.0 get N1',
      '8.0 find_successor N1',
      '10.0 get N1',
    ]);
    expect(ended(events)).toEqual(['12.0 run_batch ok']);
    expect(getResults(events)).toEqual([
      { error: 'alias_already_exists', content: null },
      { error: 'skipped', content: null },
      { error: null, content: 'roadster' },
      { error: 'alias_not_found', content: null },
      { error: 'skipped', content: null },
    ]);
  });

  it('records a timeout as a result and continues', () => {
    const operations = [put('van', 'white'), get('bus'), put('van', 'black')];
    const script = [at(ms(3), crash('N2'))];
    const events = run({ errands: [batch(...operations)], script });
    expect(ended(events)).toEqual(['60.0 run_batch ok']);
    expect(getResults(events)).toEqual([
      { error: null, content: null },
      { error: 'timeout', content: null },
      { error: 'alias_already_exists', content: null },
    ]);
  });

  it('sends nothing if all operations are malformed', () => {
    const events = run({ errands: [batch(get(''), put('', 'x')), get('car')] });
    expect(sent(events)).toEqual(['0.0 find_successor N1', '2.0 get N1']);
    expect(getResults(events)).toEqual([
      { error: 'skipped', content: null },
      { error: 'skipped', content: null },
    ]);
  });

  function getResults(events: readonly TraceEvent[]): unknown {
    const end = events.find(({ kind, type }) => kind === 'end' && type === 'run_batch');
    return (end?.data as { readonly value?: unknown } | undefined)?.value;
  }
});

describe('remove_all', () => {
  const removes = [{ type: 'remove_all' }, get('bus'), get('bike'), get('car')] as const;

  it('goes round the ring and returns when all nodes have executed it', () => {
    const events = run({ errands: removes });
    const results = ended(events);
    expect(results[0]).toBe('6.0 remove_all ok');
    expect(results.slice(1).map((words) => words.split(' ').at(-1))).toEqual([
      'alias_not_found',
      'alias_not_found',
      'alias_not_found',
    ]);
    const removals = events.filter(({ type }) => type === 'committed');
    expect(removals.map(({ node }) => node)).toEqual(['N1', 'N2', 'N3']);
  });

  it('goes to another node if the first is not in the ring', () => {
    const events = run({ errands: [{ type: 'remove_all' }], client: { nodes: ['N4', 'N1'] } });
    expect(sent(events)).toEqual(['0.0 remove_all N4', '2.0 remove_all N1']);
    expect(ended(events)).toEqual(['8.0 remove_all ok']);
  });

  it('has an unknown outcome on a timeout, and the next call goes elsewhere', () => {
    const script = [at(ms(1), crash('N1'))];
    const events = run({ errands: [{ type: 'remove_all' }, get('bus')], script });
    expect(ended(events)[0]).toBe('50.0 remove_all info timeout');
    expect(sent(events)[1]).toBe('50.0 find_successor N2');
  });

  it.each<[string, readonly ScriptedFault[]]>([
    ['has already crashed', [at(0, crash('N2'))]],
    // The call is sent to N2 at 2 ms.
    ['crashes before it replies', [at(ms(3), crash('N2'))]],
  ])('skips a node that %s, and still returns ok', (_, script) => {
    const events = run({ errands: removes, script });
    expect(ended(events)[0]).toMatch(/remove_all ok$/);
    const removals = events.filter(({ type }) => type === 'committed');
    expect(new Set(removals.map(({ node }) => node))).toContain('N3');
  });

  it('gets no reply while a partitioned node has not executed it', () => {
    const events = run({ errands: removes, script: [at(0, isolate('N2'))] });
    expect(ended(events)[0]).toBe('50.0 remove_all info timeout');
    const removals = events.filter(({ type }) => type === 'committed');
    expect(removals.map(({ node }) => node)).toEqual(['N1']);
  });
});
