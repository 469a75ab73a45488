/** Client program that repeats one call, with a think time before each. */
import type { Micros } from '../../../../../sim-core/base/time.ts';
import type { Part } from '../../../../../sim-core/kernel/parts/part.ts';
import { asks, waits } from '../../../../shared/program/index.ts';
import { invoke, type Invocation } from '../nodes/api.ts';
import type { HandleResult } from '../nodes/handle.ts';
import { connectedProgram } from './connected.ts';

export interface Calls {
  readonly call: Invocation;
  readonly times: number;
  /** Maximum think time before each call. With 0, the call starts immediately. */
  readonly think: Micros;
}

type Memory = { readonly left: number };

export function calls({ call, times, think }: Calls): Part {
  const isLast = ({ left }: Memory): boolean => left === 1;
  return connectedProgram<Memory, HandleResult>({
    memory: { left: times },
    begins: think === 0 ? 'calling' : 'thinking',
    timers: { think: { low: 0, high: think } },
    states: {
      thinking: waits('think', 'calling'),
      calling: asks(
        () => invoke(call),
        { if: isLast, go: 'done' },
        { learns: ({ left }) => ({ left: left - 1 }), go: think === 0 ? 'calling' : 'thinking' },
      ),
      done: {},
    },
  });
}
