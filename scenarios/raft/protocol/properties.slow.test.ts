import { describe, expect, it } from 'vitest';
import type { RaftOptions } from './index.ts';
import { everyPair, getSettingOptions, SWITCHES, type Setting } from './testing/switches.ts';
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
    const results = Array.from({ length: RUNS }, (_run, i) => runSeed(i + 1, servers, options));
    expect(results.flatMap(({ broken }) => broken ?? [])).toEqual([]);
    // Guards against properties that hold vacuously.
    expect(results.filter(({ committed }) => committed > 5).length).toBeGreaterThan(RUNS / 4);
    expect(results.filter(({ terms }) => terms > 3).length).toBeGreaterThan(RUNS / 2);
  });
});

describe(`with every pair of features, over ${PAIR_RUNS} untimed runs,`, () => {
  const settings = everyPair().map((setting): [string, Setting] => [
    describeSetting(setting),
    setting,
  ]);

  it.each(settings)('the properties hold with %s', (_, setting) => {
    const options = getSettingOptions(setting);
    const results = Array.from({ length: PAIR_RUNS }, (_run, i) => runSeed(i + 1, 4, options));
    // Leases depend on elapsed time, which these runs do not model.
    const isStale = (broken: string) => options.reads === 'lease' && broken.startsWith('Reads');
    const broken = results.flatMap((result) => result.broken ?? []);
    expect(broken.filter((one) => !isStale(one))).toEqual([]);
    expect(results.filter(({ committed }) => committed > 3).length).toBeGreaterThan(PAIR_RUNS / 4);
  });

  it('few settings cover all pairs', () => {
    expect(settings.length).toBeGreaterThan(15);
    expect(settings.length).toBeLessThan(30);
  });
});

function describeSetting(setting: Setting): string {
  const labels = SWITCHES.map(({ name, values: all }, index) => {
    const values = Object.values(all[setting[index] ?? 0] ?? {});
    return values.length === 0 ? '' : `${name} ${values.join(' ')}`;
  });
  return labels.filter((values) => values !== '').join(', ') || 'no features';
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
    expect(findFirstViolation(options)).toContain(property);
  });
});

function findFirstViolation(options: Partial<RaftOptions>): string {
  for (let seed = 1; seed <= 8 * RUNS; seed++) {
    const { broken } = runSeed(seed, 3, options);
    if (broken !== null) return broken;
  }
  return 'no violation';
}

function runSeed(seed: number, servers: number, options: Partial<RaftOptions>): UntimedResult {
  return runUntimed({ seed, steps: STEPS, servers, options });
}
