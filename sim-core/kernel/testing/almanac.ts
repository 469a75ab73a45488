/**
 * Test node for `reads`. It gets the wall clock on `ask`, the monotonic clock on `measure`, a
 * random number on `toss`, and nothing on `read`.
 */
import { defineMachine, update } from '../parts/machine.ts';
import { RANDOM, defineNode, definePart, type NodeSpec } from '../parts/part.ts';

type AlmanacContext = { readonly clock: number; readonly steady: number; readonly random: number };

interface AlmanacInput {
  readonly type: 'ask' | 'measure' | 'toss' | 'both' | 'read';
  readonly clock?: number;
  readonly steady?: number;
  readonly [RANDOM]?: number;
}

const machine = defineMachine<AlmanacContext, AlmanacInput>()().createMachine({
  context: ({ input: { clock = -1, steady = -1, [RANDOM]: random = -1 } }) => ({
    clock,
    steady,
    random,
  }),
  on: {
    ask: { actions: update(storeReadings) },
    measure: { actions: update(storeReadings) },
    toss: { actions: update(storeReadings) },
    both: { actions: update(storeReadings) },
    read: { actions: update(storeReadings) },
  },
});

export function almanac(name: string): NodeSpec {
  const reads = {
    start: ['clock', 'steady'],
    ask: ['clock'],
    measure: ['steady'],
    toss: [RANDOM],
    both: ['clock', RANDOM],
  } as const;
  return defineNode(name, 'almanacs', [
    definePart({ name: 'page', machine, timers: {}, durable: [], reads }),
  ]);
}

/** Missing readings are stored as -1. */
function storeReadings(
  _: AlmanacContext,
  { clock = -1, steady = -1, [RANDOM]: random = -1 }: AlmanacInput,
) {
  return { clock, steady, random };
}
