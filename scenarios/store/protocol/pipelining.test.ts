/** Tests a client with one handle per call, over the simulated network. */
import { expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import type { LinkKind } from '../../../sim-core/network/rules.ts';
import { formatEvents, runTiny } from '../../../sim-core/testing/tiny.ts';
import { storeServer, tickingClient } from './index.ts';

const prices = ['501', '502', '503'];

/** Runs a client that writes three prices, and its server. */
function run(waits: boolean, links: LinkKind, seed = 1) {
  const ticker = { alias: 'stock3', prices, waits, think: 0, gap: ms(1) };
  const latency = { shape: 'uniform', low: ms(5), high: ms(50) } as const;
  return runTiny({
    nodes: [tickingClient('A', 'server', ticker), storeServer('server', {})],
    network: { links, rules: [{ type: 'latency', latency }] },
    seed,
  });
}

it('has all its writes in flight at once, each with its own id and handle', () => {
  const { events } = run(false, 'ordered');
  const begun = events.filter(({ kind }) => kind === 'begin');
  expect(begun.map(({ part, request }) => `${part} ${request}`)).toEqual([
    'handle#1 A#1',
    'handle#2 A#2',
    'handle#3 A#3',
    'handle#4 A#4', // The read starts after all writes have their replies.
  ]);
  const ended = events.findIndex(({ kind }) => kind === 'end');
  expect(events.slice(0, ended).filter(({ kind }) => kind === 'begin')).toHaveLength(3);
});

it('has one call in flight at a time if it waits', () => {
  const { events } = run(true, 'unordered');
  expect(formatEvents(events, 'begin', 'end').map((words) => words.split(' ')[2])).toEqual(
    [1, 2, 3, 4].flatMap(() => ['begin', 'end']),
  );
});

it('reads after all writes have their replies, in any order', () => {
  for (let seed = 1; seed <= 10; seed++) {
    const calls = run(false, 'unordered', seed).events.filter(({ kind }) =>
      /^(begin|end)$/.test(kind),
    );
    expect(calls.map(({ kind, type }) => `${kind} ${type}`).slice(-3)).toEqual([
      'end update',
      'begin get',
      'end get',
    ]);
  }
});

it('keeps the order on one connection, but not across several', () => {
  const orders = (links: LinkKind) => {
    const seeds = Array.from({ length: 30 }, (_, seed) => seed);
    return new Set(seeds.map((seed) => arrivals(run(false, links, seed).events).join(' ')));
  };
  expect(orders('ordered')).toEqual(new Set(['501 502 503']));
  expect(orders('unordered').size).toBe(6);
});

function arrivals(events: ReturnType<typeof run>['events']) {
  return events
    .filter(({ kind, type }) => kind === 'fact' && type === 'committed')
    .map(({ data }) => (data as { readonly value: string }).value);
}
