/**
 * Cluster operator. It sends a process SIGTERM a given time after the process starts. A restarted
 * process is left alone.
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import { call, defineMachine, when } from '../../../../sim-core/kernel/parts/machine.ts';
import { definePart, type Part } from '../../../../sim-core/kernel/parts/part.ts';
import { terminate } from '../nodes/calls.ts';

type Operator = { readonly lives: number };

const { createMachine } = defineMachine<Operator, { readonly type: 'result' }>()('runs');

const operator = createMachine({
  id: 'operator',
  context: ({ input }) => ({ lives: input.lives ?? 0 }),
  initial: 'running',
  states: {
    running: {
      always: { guard: when(({ lives }: Operator) => lives > 0), target: 'over' },
      after: { runs: { target: 'over', actions: call(() => terminate()) } },
    },
    over: {},
  },
});

export function endsAfter(runs: Range): Part {
  return definePart({ name: 'operator', machine: operator, timers: { runs }, durable: [] });
}
