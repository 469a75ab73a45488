import { expect, it } from 'vitest';
import type { Json } from '../../sim-core/base/json.ts';
import { createDraw } from '../workloads/draw.ts';
import { SERVICES } from './all.ts';
import type { Service } from './service.ts';

function create(name: string, seed = 1): Service {
  const service = SERVICES.get(name)?.(createDraw(seed, name));
  if (!service) throw new Error(`There is no service ${name}.`);
  return service;
}

const read = (service: Service, caller: string) =>
  service(caller, { type: 'read', key: 'x' })['value'] ?? null;
const write = (service: Service, caller: string, value: Json) =>
  service(caller, { type: 'write', key: 'x', value });

/** Returns the different results of an experiment on new services. */
function collect(name: string, experiment: (service: Service) => Json): Set<Json> {
  return new Set(Array.from({ length: 60 }, (_, seed) => experiment(create(name, seed))));
}

it.each(['lin-kv', 'seq-kv'])('%s compares keys and values by their structure', (name) => {
  const service = create(name);
  const cas = (from: Json, to: Json, more = {}) =>
    service('n0', { type: 'cas', key: { a: 1, b: 2 }, from, to, ...more });
  expect(cas(0, 1)).toEqual({ type: 'error', code: 20, text: 'key does not exist' });
  expect(cas(0, null, { create_if_not_exists: true })).toEqual({ type: 'cas_ok' });
  expect(cas(0, 1, { create_if_not_exists: true })['text']).toBe('current value nil is not 0');
  cas(null, { c: [1], d: 2 });
  expect(cas({ d: 2, c: [1] }, 3)).toEqual({ type: 'cas_ok' });
  expect(service('n0', { type: 'read', key: { b: 2, a: 1 } })['value']).toBe(3);
});

it('refuses unknown requests', () => {
  for (const name of SERVICES.keys()) expect(create(name)('n0', {})['code']).toBe(10);
});

it('lin-tso counts from 0', () => {
  const service = create('lin-tso');
  expect(['n0', 'n1'].map((node) => service(node, { type: 'ts' })['ts'])).toEqual([0, 1]);
});

it('seq-kv reads stale values, but never goes back, and catches up', () => {
  const service = create('seq-kv');
  for (let value = 1; value <= 100; value++) write(service, 'n0', value);
  const values = Array.from({ length: 30 }, () => Number(read(service, 'n1')));
  expect(values).toEqual(values.toSorted((a, b) => a - b));
  expect([values[0] === 100, Math.min(...values) >= 69, values.at(-1)]).toEqual([false, true, 100]);
});

it('seq-kv gives the newest value after a write only if that write changes something', () => {
  const readAfter = (value: number) => (service: Service) => {
    service('n1', { type: 'write', key: 'sync', value: 0 });
    write(service, 'n0', 1);
    service('n1', { type: 'write', key: 'sync', value });
    return read(service, 'n1');
  };
  expect(collect('seq-kv', readAfter(1))).toEqual(new Set([1]));
  expect(collect('seq-kv', readAfter(0))).toEqual(new Set([1, null]));
});

it('lww-kv may miss or lose a write, and its replicas converge', () => {
  const first = collect('lww-kv', (service) => {
    write(service, 'n0', 1);
    return read(service, 'n0');
  });
  expect(first).toEqual(new Set([1, null]));
  const last = collect('lww-kv', (service) => {
    for (const value of [1, 2]) write(service, 'n0', value);
    const values = Array.from({ length: 50 }, () => read(service, 'n0'));
    return [...new Set(values.slice(40))].join();
  });
  expect(last).toEqual(new Set(['1', '2']));
});
