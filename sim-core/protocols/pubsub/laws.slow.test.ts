/**
 * Property tests of publishers and subscribers, for any speed, queue size and number of
 * subscribers.
 */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import { stated } from '../../checkers/stated.ts';
import { runBuilt } from '../../run/run.ts';
import { publisher, subscriber } from './index.ts';
import { gatherNews } from './news.ts';

const options = { numRuns: 30 };

const NETWORK = {
  links: 'ordered',
  rules: [{ type: 'latency', latency: { shape: 'uniform', low: 100, high: ms(10) } }],
};

/**
 * Runs the nodes. Returns the numbers that each subscriber received, and how many messages were
 * dropped for it.
 */
function played(nodes, seed) {
  const names = nodes.map(({ name }) => name).filter((name) => name !== 'P');
  const { see, published, received } = gatherNews(names);
  const dropped = new Map(names.map((name) => [name, 0]));
  const count = (event) => {
    see(event);
    const [to] = stated(event, 'dropped')?.to.split('/') ?? [];
    if (dropped.has(to)) dropped.set(to, dropped.get(to) + 1);
  };
  const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
  const built = { nodes, network: NETWORK, script: [], claims: [] };
  runBuilt(built, spec, { recorder: { event: count } });
  const got = (name) => received.get(name).map(({ number }) => number);
  return { published: published.length, got, dropped: (name) => dropped.get(name) };
}

const upTo = (last) => Array.from({ length: last }, (_, n) => n + 1);

const anyPace = fc.record({
  seed: fc.nat(),
  news: fc.integer({ min: 1, max: 25 }),
  gap: fc.constantFrom(0, 1, 10).map(ms),
  work: fc.constantFrom(0, 5, 30).map(ms),
  mark: fc.integer({ min: 0, max: 12 }),
});

function nodesFor({ news, gap, work, mark }, { nodrop = false, onCredit = false } = {}) {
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
  it('delivers each message in order or reports it as dropped', () => {
    let gaps = 0;
    fc.assert(
      fc.property(anyPace, (pace) => {
        const { published, got, dropped } = played(nodesFor(pace), pace.seed);
        expect(published).toBe(pace.news);
        for (const name of ['A', 'B']) {
          const numbers = got(name);
          expect(numbers.length + dropped(name)).toBe(pace.news);
          expect(numbers).toEqual([...new Set(numbers)].toSorted((a, b) => a - b));
          // The queue keeps the oldest messages, at least as many as both halves hold.
          const kept = pace.mark === 0 ? pace.news : Math.min(pace.news, 2 * pace.mark);
          expect(numbers.slice(0, kept)).toEqual(upTo(kept));
          if (dropped(name) > 0) gaps++;
        }
      }),
      options,
    );
    expect(gaps).toBeGreaterThan(5);
  });

  it.each([{ nodrop: true }, { onCredit: true }])('with %o loses no messages', (how) => {
    fc.assert(
      fc.property(anyPace, (pace) => {
        const { got, dropped } = played(nodesFor(pace, how), pace.seed);
        for (const name of ['A', 'B']) {
          expect([got(name), dropped(name)]).toEqual([upTo(pace.news), 0]);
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
    const { got } = played(nodes, seed);
    return names.filter((name) => got(name).length < 3);
  }

  it.each(['sleep', 'hello', 'subscriptions'])(
    'by %s lets every subscriber receive every message',
    (by) => {
      fc.assert(
        fc.property(anyStart, (one) => void expect(missed(by, one)).toEqual([])),
        options,
      );
    },
  );

  it('by requests alone sometimes loses messages', () => {
    const starts = fc.sample(anyStart, options);
    const wronged = starts.filter((one) => missed('requests', one).length > 0);
    expect(wronged.length).toBeGreaterThan(5);
    expect(wronged.length).toBeLessThan(starts.length);
  });
});
