/**
 * Test node for `reads`. It gets the wall clock on `ask`, the monotonic clock on `measure`, a
 * random number on `toss`, and nothing on `read`.
 */
import { chartOf, update } from '../chart.ts';
import { defineNode, definePart, type NodeSpec } from '../part.ts';

type Page = { readonly clock: number; readonly steady: number; readonly random: number };

interface Question {
  readonly type: 'ask' | 'measure' | 'toss' | 'both' | 'read';
  readonly clock?: number;
  readonly steady?: number;
  readonly random?: number;
}

const machine = chartOf<Page, Question>()().createMachine({
  context: ({ input: { clock = -1, steady = -1, random = -1 } }) => ({
    clock,
    steady,
    random,
  }),
  on: {
    ask: { actions: update(told) },
    measure: { actions: update(told) },
    toss: { actions: update(told) },
    both: { actions: update(told) },
    read: { actions: update(told) },
  },
});

export function almanac(name: string): NodeSpec {
  const reads = {
    start: ['clock', 'steady'],
    ask: ['clock'],
    measure: ['steady'],
    toss: ['random'],
    both: ['clock', 'random'],
  } as const;
  return defineNode(name, 'almanacs', [
    definePart({ name: 'page', machine, timers: {}, durable: [], reads }),
  ]);
}

/** Missing readings are stored as -1. */
function told(_: Page, { clock = -1, steady = -1, random = -1 }: Question) {
  return { clock, steady, random };
}
