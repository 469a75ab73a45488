/** Declaration order must not affect a run, and the permutations detect code that depends on it. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defineMachine, send } from '../kernel/parts/machine.ts';
import { defineNode, definePart } from '../kernel/parts/part.ts';
import { standardStepper } from '../kernel/parts/stepper.ts';
import { anyEditedWorld } from '../kernel/testing/random-worlds.ts';
import { anyGossip } from './gossip.ts';
import { permuteList, permuteNodes, withPermutedKeys } from './permuted.ts';
import { runTiny, type TinyWorld } from './tiny.ts';
import { runTinyTwice } from './twice.ts';

function permuteWorld(tiny: TinyWorld, rotation: number): TinyWorld {
  return {
    ...tiny,
    nodes: permuteNodes(tiny.nodes, rotation),
    stepper: withPermutedKeys(standardStepper(), rotation),
  };
}

describe('a run', () => {
  it('is the same with its nodes, parts and keys in another order', async () => {
    await fc.assert(
      fc.property(anyGossip(3), fc.nat(4), (tiny, rotation) => {
        const one = runTinyTwice(tiny);
        const other = runTinyTwice(permuteWorld(tiny, rotation));
        expect(other.fingerprint).toBe(one.fingerprint);
        expect(other.events).toEqual(one.events);
        expect(other.states).toEqual(one.states);
      }),
      { numRuns: 40 },
    );
  });

  it('is also the same with threads, instances, faults and interventions', async () => {
    await fc.assert(
      fc.property(anyEditedWorld(), fc.nat(4), (tiny, rotation) => {
        const one = runTinyTwice(tiny);
        const other = runTiny(permuteWorld(tiny, rotation));
        expect(other.fingerprint).toBe(one.fingerprint);
        expect(other.states).toEqual(one.states);
      }),
      { numRuns: 40 },
    );
  });

  it('differs if a rule depends on the order of keys', () => {
    type Shelf = { readonly books: { readonly [name: string]: number } };
    const machine = defineMachine<Shelf, { readonly type: 'dune' | 'solaris' }>()(
      'soon',
    ).createMachine({
      context: () => ({ books: { dune: 1, solaris: 2 } }),
      initial: 'waiting',
      states: {
        waiting: { after: { soon: 'asking' } },
        asking: { entry: send(({ books }) => ({ to: 'A/shelf', type: Object.keys(books)[0]! })) },
      },
    });
    const part = { name: 'shelf', timers: { soon: { low: 1, high: 1 } }, durable: [] };
    const nodes = [defineNode('A', 'all', [definePart({ ...part, machine })])];
    const other = runTiny(permuteWorld({ nodes }, 0));
    expect(other.fingerprint).not.toBe(runTiny({ nodes }).fingerprint);
  });
});

it('each rotation gives a different order', () => {
  const orders = [0, 1, 2, 3].map((rotation) => permuteList(['a', 'b', 'c'], rotation).join(''));
  expect(orders).toEqual(['cba', 'acb', 'bac', 'cba']);
});
