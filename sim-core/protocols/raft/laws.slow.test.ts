import { describe, expect, it } from 'vitest';
import type { RaftOptions } from './index.ts';
import { everyPair, optionsOf, SWITCHES, type Setting } from './testing/switches.ts';
import { runUntimed, type UntimedResult } from './testing/untimed.ts';

const RUNS = 50;
const STEPS = 800;
const PAIR_RUNS = 20;

describe(`over ${RUNS} runs without a clock, of ${STEPS} steps each`, () => {
  it.each<[string, number, Partial<RaftOptions>]>([
    ['three servers', 3, {}],
    ['five servers', 5, {}],
    ['three servers that begin without a no-op', 3, { appendsNoOp: false }],
    ['three servers without sessions', 3, { sessions: false }],
    ['three servers that must all agree', 3, { acknowledgeAfter: 'all' }],
    ['four servers that step down unheard', 4, { stepsDownWithoutQuorum: true }],
  ])('%s keep the five properties of Figure 3', (_, servers, options) => {
    const found = Array.from({ length: RUNS }, (_run, i) => one(i + 1, servers, options));
    expect(found.flatMap(({ broken }) => broken ?? [])).toEqual([]);
    // So that they are not kept only because nothing happened.
    expect(found.filter(({ committed }) => committed > 5).length).toBeGreaterThan(RUNS / 4);
    expect(found.filter(({ terms }) => terms > 3).length).toBeGreaterThan(RUNS / 2);
  });
});

describe(`with any two of its parts together, over ${PAIR_RUNS} runs without a clock,`, () => {
  const settings = everyPair().map((setting): [string, Setting] => [inWords(setting), setting]);

  it.each(settings)('it keeps them with %s', (_, setting) => {
    const options = optionsOf(setting);
    const found = Array.from({ length: PAIR_RUNS }, (_run, i) => one(i + 1, 4, options));
    // A lease rests on time, and here there is none.
    const isStale = (broken: string) => options.reads === 'lease' && broken.startsWith('Reads');
    const broken = found.flatMap((result) => result.broken ?? []);
    expect(broken.filter((one) => !isStale(one))).toEqual([]);
    expect(found.filter(({ committed }) => committed > 3).length).toBeGreaterThan(PAIR_RUNS / 4);
  });

  it('has all pairs in few settings', () => {
    expect(settings.length).toBeGreaterThan(15);
    expect(settings.length).toBeLessThan(30);
  });
});

function inWords(setting: Setting): string {
  const ways = SWITCHES.map(({ name, ways: all }, place) => {
    const way = Object.values(all[setting[place] ?? 0] ?? {});
    return way.length === 0 ? '' : `${name} ${way.join(' ')}`;
  });
  return ways.filter((way) => way !== '').join(', ') || 'none of them';
}

describe('without a clock, and sooner or later', () => {
  // Figure 8 is too rare for luck alone: the scenario of that name is made for it.
  it.each<[string, string, Partial<RaftOptions>]>([
    ['Election Safety', 'votes are forgotten', { persistsVotes: false }],
    ['State Machine Safety', 'one copy is enough', { acknowledgeAfter: 'one' }],
    ['Leader Completeness', 'any entries cut off', { mistake: 'truncates without a conflict' }],
    ['Reads', 'a leader asks no other server', { reads: 'local' }],
  ])('%s is broken if %s', (property, _, options) => {
    expect(firstBroken(options)).toContain(property);
  });
});

function firstBroken(options: Partial<RaftOptions>): string {
  for (let seed = 1; seed <= 8 * RUNS; seed++) {
    const { broken } = one(seed, 3, options);
    if (broken !== null) return broken;
  }
  return 'nothing is broken';
}

function one(seed: number, servers: number, options: Partial<RaftOptions>): UntimedResult {
  return runUntimed({ seed, steps: STEPS, servers, options });
}
