import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ratio } from '../base/random/integers.ts';
import { MAX_SEED, keyedRng } from '../base/random/rng.ts';
import { seconds } from '../base/time.ts';
import type { Fault } from './faults.ts';
import {
  RANDOM_FAULT_KINDS,
  drawFaultProfile,
  type RandomFaults,
  type RandomFaultKind,
} from './random-faults.ts';

const NODES = ['S1', 'S2', 'S3', 'S4', 'S5'];
const all: RandomFaults = { kinds: RANDOM_FAULT_KINDS, on: ratio(1, 1), until: seconds(10) };

describe('a swarm', () => {
  it('depends on the seed but not on the order of nodes and kinds', async () => {
    await fc.assert(
      fc.property(
        seed,
        fc.shuffledSubarray(NODES, { minLength: 5 }),
        fc.shuffledSubarray([...RANDOM_FAULT_KINDS], { minLength: RANDOM_FAULT_KINDS.length }),
        (seed, nodes, kinds) => {
          const drawn = drawFaultProfile({ ...all, kinds }, keyedRng(seed), nodes);
          expect(drawn).toEqual(drawFaultProfile(all, keyedRng(seed), NODES));
        },
      ),
    );
  });

  it('leaves the other kinds unchanged when one is omitted', () => {
    const apart: RandomFaultKind[] = ['partition', 'clock', 'slowSync', 'clog'];
    for (const kind of apart) {
      const kinds = RANDOM_FAULT_KINDS.filter((other) => other !== kind);
      const without = drawFaultProfile({ ...all, kinds }, keyedRng(3), NODES);
      const { faults, rules } = drawFaultProfile(all, keyedRng(3), NODES);
      const others = faults.filter(({ fault }) => randomFaultKind(fault) !== kind);
      expect(without).toEqual({ rules, faults: others });
    }
  });

  it('makes only one draw for a disabled kind', () => {
    const keys: string[] = [];
    const rng = { u32: (_: string, key: string) => keys.push(key) && 0xffffffff };
    const drawn = drawFaultProfile({ ...all, on: ratio(1, 2) }, rng, NODES);
    expect(drawn).toEqual({ rules: [], faults: [] });
    expect(keys).toEqual([...RANDOM_FAULT_KINDS]);
  });

  it('lists its faults in time order, with none after its end', async () => {
    await fc.assert(
      fc.property(seed, fc.integer({ min: 1, max: seconds(60) }), (seed, until) => {
        const { faults } = drawFaultProfile({ ...all, until }, keyedRng(seed), NODES);
        const times = faults.map(({ at }) => at);
        expect(times).toEqual(times.toSorted((a, b) => a - b));
        for (const time of times) {
          expect(Number.isInteger(time)).toBe(true);
          expect(time).toBeGreaterThanOrEqual(0);
          expect(time).toBeLessThanOrEqual(until);
        }
      }),
    );
  });

  it('has only applicable faults, and undoes all of them', async () => {
    await fc.assert(
      fc.property(seed, (seed) => {
        const broken = new Set<string>();
        for (const { fault } of drawFaultProfile(all, keyedRng(seed), NODES).faults)
          applyFault(fault, broken);
        expect([...broken]).toEqual([]);
      }),
    );
  });

  it('affects only the listed nodes', () => {
    const some = drawFaultProfile({ ...all, nodes: ['S2', 'S4'] }, keyedRng(5), NODES).faults;
    expect(some.length).toBeGreaterThan(0);
    expect(JSON.stringify(some)).not.toMatch(/S[135]/);
  });

  it('varies in intensity between seeds', () => {
    const runs = Array.from({ length: 60 }, (_, seed) =>
      drawFaultProfile({ ...all, kinds: ['crash', 'loss'] }, keyedRng(seed), NODES),
    );
    const crashes = runs.map(
      ({ faults }) => faults.filter(({ fault }) => fault.type === 'crash').length,
    );
    expect(Math.min(...crashes)).toBeLessThan(8);
    expect(Math.max(...crashes)).toBeGreaterThan(16);
    const losses = runs.map(({ rules }) => JSON.stringify(rules));
    expect(new Set(losses).size).toBeGreaterThan(15);
  });
});

const seed = fc.integer({ min: 0, max: MAX_SEED });

const OPPOSITES = {
  crash: 'restart',
  pause: 'resume',
  partition: 'heal',
  clog: 'unclog',
} as const;

/** Tracks the active faults and fails on one that does not apply. */
function applyFault(fault: Fault, broken: Set<string>): void {
  const name = faultKey(fault);
  if (fault.type in OPPOSITES) {
    if (fault.type === 'crash' || fault.type === 'pause') {
      expect(broken.has(`crash ${fault.node}`) || broken.has(`pause ${fault.node}`)).toBe(false);
    }
    broken.add(name);
  } else if (name !== '') {
    expect(broken.has(name)).toBe(true);
    broken.delete(name);
  }
}

function faultKey(fault: Fault): string {
  switch (fault.type) {
    case 'crash':
    case 'restart':
      return `crash ${fault.node}`;
    case 'pause':
    case 'resume':
      return `pause ${fault.node}`;
    case 'partition':
    case 'heal':
      return 'partition';
    case 'clog':
    case 'unclog':
      return `clog ${fault.from ?? '*'}>${fault.to ?? '*'}`;
    default:
      return '';
  }
}

function randomFaultKind({ type }: Fault): RandomFaultKind {
  switch (type) {
    case 'partition':
    case 'heal':
      return 'partition';
    case 'clog':
    case 'unclog':
      return 'clog';
    case 'clockStep':
    case 'clockDrift':
      return 'clock';
    case 'slowSync':
      return 'slowSync';
    case 'pause':
    case 'resume':
      return 'pause';
    default:
      return 'crash';
  }
}
