import { describe, expect, it } from 'vitest';
import type { RaftOptions } from './index.ts';
import { everyPair, optionsOf, SWITCHES, type Setting } from './testing/switches.ts';
import { runUntimed, type UntimedResult } from './testing/untimed.ts';

const RUNS = 50;
const STEPS = 800;
const PAIR_RUNS = 20;

describe(`over ${RUNS} untimed runs of ${STEPS} steps each`, () => {
  it.each<[string, number, Partial<RaftOptions>]>([
    ['three servers', 3, {}],
    ['five servers', 5, {}],
    ['three servers without no-ops', 3, { appendsNoOp: false }],
    ['three servers without sessions', 3, { sessions: false }],
    ['three servers that must all agree', 3, { acknowledgeAfter: 'all' }],
    ['four servers that step down without a quorum', 4, { stepsDownWithoutQuorum: true }],
  ])('%s satisfy the five properties of Figure 3', (_, servers, options) => {
    const found = Array.from({ length: RUNS }, (_run, i) => runSeed(i + 1, servers, options));
    expect(found.flatMap(({ broken }) => broken ?? [])).toEqual([]);
    // Guards against properties that hold vacuously.
    expect(found.filter(({ committed }) => committed > 5).length).toBeGreaterThan(RUNS / 4);
    expect(found.filter(({ terms }) => terms > 3).length).toBeGreaterThan(RUNS / 2);
  });
});

describe(`with every pair of features, over ${PAIR_RUNS} untimed runs,`, () => {
  const settings = everyPair().map((setting): [string, Setting] => [inWords(setting), setting]);

  it.each(settings)('the properties hold with %s', (_, setting) => {
    const options = optionsOf(setting);
    const found = Array.from({ length: PAIR_RUNS }, (_run, i) => runSeed(i + 1, 4, options));
    // Leases depend on elapsed time, which these runs do not model.
    const isStale = (broken: string) => options.reads === 'lease' && broken.startsWith('Reads');
    const broken = found.flatMap((result) => result.broken ?? []);
    expect(broken.filter((one) => !isStale(one))).toEqual([]);
    expect(found.filter(({ committed }) => committed > 3).length).toBeGreaterThan(PAIR_RUNS / 4);
  });

  it('few settings cover all pairs', () => {
    expect(settings.length).toBeGreaterThan(15);
    expect(settings.length).toBeLessThan(30);
  });
});

function inWords(setting: Setting): string {
  const ways = SWITCHES.map(({ name, values: all }, place) => {
    const way = Object.values(all[setting[place] ?? 0] ?? {});
    return way.length === 0 ? '' : `${name} ${way.join(' ')}`;
  });
  return ways.filter((way) => way !== '').join(', ') || 'no features';
}

describe('in some untimed run', () => {
  // Figure 8 is too rare for random search. The scenario of that name targets it.
  it.each<[string, string, Partial<RaftOptions>]>([
    ['Election Safety', 'votes are forgotten', { persistsVotes: false }],
    ['State Machine Safety', 'one copy is enough', { acknowledgeAfter: 'one' }],
    [
      'Leader Completeness',
      'logs are truncated without a conflict',
      { mistake: 'truncates without a conflict' },
    ],
    ['Reads', 'a leader serves reads locally', { reads: 'local' }],
  ])('%s is violated if %s', (property, _, options) => {
    expect(firstBroken(options)).toContain(property);
  });
});

function firstBroken(options: Partial<RaftOptions>): string {
  for (let seed = 1; seed <= 8 * RUNS; seed++) {
    const { broken } = runSeed(seed, 3, options);
    if (broken !== null) return broken;
  }
  return 'no violation';
}

function runSeed(seed: number, servers: number, options: Partial<RaftOptions>): UntimedResult {
  return runUntimed({ seed, steps: STEPS, servers, options });
}
