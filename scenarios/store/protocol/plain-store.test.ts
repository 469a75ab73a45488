/**
 * Property test against a plain map. For any sequence of calls by one client, the replies and the
 * history of every entry match the map's. It runs on a single server and on a hive of three, with
 * and without replicas.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { NodeSpec, Part } from '../../../sim-core/kernel/parts/part.ts';
import type { TraceEvent } from '../../../sim-core/kernel/events/event.ts';
import { runCluster } from '../../../sim-core/run/run.ts';
import { hiveClient, hiveNode, type HiveOptions } from './nodes/hive.ts';
import { storeClient, storeServer } from './index.ts';
import type { StoreRequest } from './nodes/messages.ts';
import { scriptedCalls } from './programs/scripted-calls.ts';
import { plainStore } from './testing/plain-store.ts';

const options = { numRuns: 60 };

const CONTENTS = { car: 'a', bike: 'b', constructor: 'c' };

const server = [storeServer('server', CONTENTS)];

/** The server nodes, and a factory for their client. */
type Setup = readonly [nodes: readonly NodeSpec[], client: (program: Part) => NodeSpec];

describe.each<[string, Setup]>([
  ['a single server', [server, (program) => storeClient('A', 'server', [program])]],
  ['a hive of three', hiveOfThree({})],
  ['a hive of three with replicas', hiveOfThree({ replication: 2 })],
  ['a hive of three that writes by majority', hiveOfThree({ byMajority: true })],
])('%s', (_, [nodes, client]) => {
  it('gives the same replies and entry histories as a map', async () => {
    await fc.assert(
      fc.property(fc.array(request(), { minLength: 1, maxLength: 25 }), (requests) => {
        const plain = plainStore(CONTENTS);
        const expected = requests.map((one) => plain.call(one));
        const actual = play([...nodes, client(createProgram(requests))]);
        expect(actual.answers).toEqual(expected);
        expect(actual.held).toEqual(plain.held);
      }),
      options,
    );
  });
});

function hiveOfThree(how: Partial<HiveOptions>): Setup {
  const founders = ['N1', 'N2', 'N3'];
  const hive = { founders, contents: CONTENTS, ...how };
  const client = (program: Part) => hiveClient('A', program, { nodes: ['N2'] });
  return [founders.map((name) => hiveNode(name, hive)), client];
}

function createProgram(requests: readonly StoreRequest[]): Part {
  return scriptedCalls(requests.map((one) => ({ after: { low: 0, high: 0 }, request: one })));
}

/** Returns the client's replies and the values committed to each entry, in order. */
function play(nodes: readonly NodeSpec[]) {
  const answers: unknown[] = [];
  const held = new Map<string, unknown[]>();
  const see = ({ kind, type, data }: TraceEvent) => {
    const fields = (data ?? {}) as Partial<Record<string, string>>;
    const { key = '', value = null, error = null } = fields;
    if (kind === 'end') answers.push({ error, content: value });
    if (kind === 'fact' && type === 'committed') held.set(key, [...(held.get(key) ?? []), value]);
  };
  const cluster = { nodes, network: NETWORK, script: [], claims: [], ends: 60_000_000 };
  const spec = { scenario: '', variant: '', parameters: {}, seed: 1, interventions: [] };
  runCluster(cluster, spec, { recorder: { event: see } });
  return { answers, held };
}

const NETWORK = {
  links: 'ordered',
  rules: [{ type: 'latency', latency: { shape: 'uniform', low: 1000, high: 10_000 } }],
} as const;

function request(): fc.Arbitrary<StoreRequest> {
  const alias = fc.constantFrom('car', 'bike', 'boat', 'constructor');
  const content = fc.constantFrom('a', 'b', 'c');
  const kinds = (...types: readonly StoreRequest['type'][]) => fc.constantFrom(...types);
  return fc.oneof(
    fc.record({ type: kinds('get', 'remove', 'get_remove'), alias }),
    fc.record({ type: kinds('put', 'update', 'get_update'), alias, content }),
    fc.record({ type: kinds('remove_if'), alias, comparand: content }),
    fc.record({ type: kinds('compare_and_swap'), alias, content, comparand: content }),
  ) as fc.Arbitrary<StoreRequest>;
}
