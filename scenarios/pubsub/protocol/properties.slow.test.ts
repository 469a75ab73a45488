/**
 * Property tests of publishers and subscribers, for any speed, queue size and number of
 * subscribers.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import { runCluster } from '../../../sim-core/run/run.ts';
import { publisher, subscriber } from './index.ts';
import { recordDeliveries } from './nodes/delivery-record.ts';

const options = { numRuns: 30 };

const NETWORK = {
  links: 'ordered',
  rules: [{ type: 'latency', latency: { shape: 'uniform', low: 100, high: ms(10) } }],
};

/**
 * Runs the nodes. Returns the numbers that each subscriber received, and how many messages were
 * dropped for it.
 */
function runNodes(nodes, seed) {
  const names = nodes.map(({ name }) => name).filter((name) => name !== 'P');
  const { see, published, received } = recordDeliveries(names);
  const dropped = new Map(names.map((name) => [name, 0]));
  const count = (event) => {
    see(event);
    const [to] = readFact(event, 'dropped')?.to.split('/') ?? [];
    if (dropped.has(to)) dropped.set(to, dropped.get(to) + 1);
  };
  const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
  const cluster = { nodes, network: NETWORK, script: [], claims: [] };
  runCluster(cluster, spec, { recorder: { event: count } });
  const got = (name) => received.get(name).map(({ number }) => number);
  return { published: published.length, got, dropped: (name) => dropped.get(name) };
}

const upTo = (last) => Array.from({ length: last }, (_, n) => n + 1);

const anyWorkload = fc.record({
  seed: fc.nat(),
  news: fc.integer({ min: 1, max: 25 }),
  gap: fc.constantFrom(0, 1, 10).map(ms),
  work: fc.constantFrom(0, 5, 30).map(ms),
  mark: fc.integer({ min: 0, max: 12 }),
});

function createNodes({ news, gap, work, mark }, { nodrop = false, onCredit = false } = {}) {
  const marks = onCredit ? {} : { sndhwm: mark, rcvhwm: mark };
  const handshake = onCredit ? { by: 'sleep', sleep: 0 } : { by: 'subscriptions' };
  const common = { publisher: 'P', reports: 'never', start: 0, socket: marks };
  const credit = onCredit ? mark + 1 : 0;
  return [
    publisher('P', {
      handshake,
      subscribers: 2,
      start: 0,
      news,
      gap,
      onCredit,
      socket: { ...marks, nodrop },
    }),
    subscriber('A', { ...common, credit, work: 0 }),
    subscriber('B', { ...common, credit, work }),
  ];
}

describe('a queue', () => {
  it('delivers each message in order or reports it as dropped', async () => {
    let gaps = 0;
    await fc.assert(
      fc.property(anyWorkload, (workload) => {
        const { published, got, dropped } = runNodes(createNodes(workload), workload.seed);
        expect(published).toBe(workload.news);
        for (const name of ['A', 'B']) {
          const numbers = got(name);
          expect(numbers.length + dropped(name)).toBe(workload.news);
          expect(numbers).toEqual([...new Set(numbers)].toSorted((a, b) => a - b));
          // The queue keeps the oldest messages, at least as many as both halves hold.
          const kept =
            workload.mark === 0 ? workload.news : Math.min(workload.news, 2 * workload.mark);
          expect(numbers.slice(0, kept)).toEqual(upTo(kept));
          if (dropped(name) > 0) gaps++;
        }
      }),
      options,
    );
    expect(gaps).toBeGreaterThan(5);
  });

  it.each([{ nodrop: true }, { onCredit: true }])('with %o loses no messages', async (how) => {
    await fc.assert(
      fc.property(anyWorkload, (workload) => {
        const { got, dropped } = runNodes(createNodes(workload, how), workload.seed);
        for (const name of ['A', 'B']) {
          expect([got(name), dropped(name)]).toEqual([upTo(workload.news), 0]);
        }
      }),
      options,
    );
  });
});

const REPORTS = {
  sleep: 'never',
  requests: 'at once',
  hello: 'when greeted',
  subscriptions: 'never',
};

describe('a handshake', () => {
  const anyStart = fc.record({
    seed: fc.nat(),
    start: fc.constantFrom(0, 50, 400).map(ms),
    names: fc.subarray(['A', 'B', 'C', 'D'], { minLength: 1 }),
  });

  function missed(by, { seed, start, names }) {
    // The sleep is longer than any node takes to start.
    const handshake = { by, sleep: ms(1000) };
    const nodes = [
      publisher('P', { handshake, subscribers: names.length, start, news: 3, gap: 0 }),
      ...names.map((name) =>
        subscriber(name, { publisher: 'P', reports: REPORTS[by], start, work: 0 }),
      ),
    ];
    const { got } = runNodes(nodes, seed);
    return names.filter((name) => got(name).length < 3);
  }

  it.each(['sleep', 'hello', 'subscriptions'])(
    'by %s lets every subscriber receive every message',
    async (by) => {
      await fc.assert(
        fc.property(anyStart, (one) => void expect(missed(by, one)).toEqual([])),
        options,
      );
    },
  );

  it('by requests alone sometimes loses messages', async () => {
    const starts = await fc.sample(anyStart, options);
    const failures = starts.filter((one) => missed('requests', one).length > 0);
    expect(failures.length).toBeGreaterThan(5);
    expect(failures.length).toBeLessThan(starts.length);
  });
});
